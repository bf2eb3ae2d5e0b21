package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose only listener requires TLS and passwords, even from the node's own services. */
@Tag("system")
class SecuredNodeTest {

    /** Creates NAME.pem with a key and its certificate, and NAME.crt with only the certificate. */
    private static final String SIGN =
            "cd %1$s && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=node -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout %2$s.key -out %2$s.crt && cat %2$s.key %2$s.crt > %2$s.pem";

    /**
     * docs/guides/security.md states that a connection closes within this time after its password
     * is changed.
     */
    private static final Duration END_OF_OLD_PASSWORD = Duration.ofSeconds(2);

    /** The allowance for a busy machine. */
    private static final Duration BUSY = Duration.ofSeconds(3);

    private static final String LOAD = "load";

    private static final String LOGIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir static Path directory;

    private static Standalone node;
    private static Path certificate;

    @BeforeAll
    static void start() throws Exception {
        for (String name : List.of("node", "next")) {
            Program signed = Program.shell(SIGN.formatted(directory, name));
            assertThat(signed.exitCode()).as(signed.output()).isZero();
        }
        certificate = directory.resolve("trusted.crt");
        Files.writeString(
                certificate,
                Files.readString(directory.resolve("node.crt"))
                        + Files.readString(directory.resolve("next.crt")));
        node =
                Standalone.start(
                        new UpOptions(
                                directory.resolve("data"),
                                0,
                                0,
                                "127.0.0.1",
                                Map.of(
                                        "listener.security.protocol.map",
                                        "KAFKA:SASL_SSL,CONTROLLER:SASL_SSL",
                                        "ssl.keystore.type",
                                        "PEM",
                                        "ssl.keystore.location",
                                        directory.resolve("node.pem").toString(),
                                        "sasl.enabled.mechanisms",
                                        "PLAIN,SCRAM-SHA-512",
                                        "listener.name.kafka.plain.sasl.jaas.config",
                                        LOGIN + "user_alice=\"wonderland\";",
                                        "authorizer.class.name",
                                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                                        "super.users",
                                        "User:alice")));
        try (Admin admin = Admin.create(settings())) {
            // HTTP authenticates only the users that are stored in the cluster.
            setPassword(admin, "alice", "wonderland");
        }
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
        }
    }

    private static void setPassword(Admin admin, String user, String password) throws Exception {
        var hashed = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
        admin.alterUserScramCredentials(
                        List.of(new UserScramCredentialUpsertion(user, hashed, password)))
                .all()
                .get();
    }

    private static Map<String, Object> settings() {
        return settings("alice", "wonderland");
    }

    private static Map<String, Object> settings(String user, String password) {
        var settings = new HashMap<String, Object>();
        settings.put("bootstrap.servers", node.bootstrapServers());
        settings.put("security.protocol", "SASL_SSL");
        settings.put("sasl.mechanism", "PLAIN");
        settings.put(
                "sasl.jaas.config",
                LOGIN + "username=\"%s\" password=\"%s\";".formatted(user, password));
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", certificate.toString());
        return settings;
    }

    @Test
    void aGroupReadsWhatWasProducedOverHttp() throws Exception {
        Program sent =
                Program.shell(
                        "curl -sf -u alice:wonderland -d hello "
                                + node.httpUrl()
                                + "/topics/greetings/records");
        assertThat(sent.exitCode()).as(sent.output()).isZero();
        Map<String, Object> settings = settings();
        settings.put("group.id", "readers");
        settings.put("auto.offset.reset", "earliest");
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("greetings"));
            String read = null;
            for (int i = 0; i < 60 && read == null; i++) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    read = record.value();
                }
            }
            assertThat(read).isEqualTo("hello");
            consumer.commitSync();
        }
    }

    @Test
    void recordsOfAnySizeAreReadBackUnchanged() throws Exception {
        String large = "x".repeat(600_000);
        try (var producer =
                new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 20; i++) {
                producer.send(new ProducerRecord<>("large", "" + i, large + i))
                        .get(30, TimeUnit.SECONDS);
            }
        }
        Program read =
                kcat("-C -t large -o beginning -e -q -f '%k %S\\n'", "PLAIN", "alice:wonderland");
        assertThat(read.output().lines()).hasSize(20).contains("0 600001", "19 600002");
    }

    @Test
    void otherClientsAuthenticateAndGetAnErrorIfTheyCannot() {
        assertThat(kcat("-L", "PLAIN", "alice:wonderland").output()).contains("1 brokers");
        assertThat(kcat("-L -m 5", "PLAIN", "alice:guess").output())
                .contains("uthentication failed")
                .doesNotContain("guess");
        // It sends its password the way clients before Kafka 1.0 do.
        Program python =
                Program.run(
                        Installed.PYTHON,
                        "-c",
                        "import kafka; print(kafka.KafkaConsumer(bootstrap_servers='%s', security_protocol='SASL_SSL', sasl_mechanism='PLAIN', sasl_plain_username='alice', sasl_plain_password='wonderland', ssl_cafile='%s').topics())"
                                .formatted(node.bootstrapServers(), certificate));
        assertThat(python.exitCode()).as(python.output()).isZero();
    }

    @Test
    void theHistoryNamesTheUserWhoMadeAChange() throws Exception {
        try (Admin admin = Admin.create(settings())) {
            admin.createTopics(List.of(new NewTopic("named", 1, (short) 1))).all().get();
        }
        // The history is written asynchronously, after the metadata.
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() ->
                        assertThat(
                                        Program.shell(
                                                        "curl -s -u alice:wonderland '%s/ui/v1/events?type=topic&q=named'"
                                                                .formatted(node.httpUrl()))
                                                .output())
                                .contains("User:alice"));
    }

    private static Program kcat(String arguments, String mechanism, String user) {
        String[] words = user.split(":");
        return Program.shell(
                "kcat -b %s -X security.protocol=SASL_SSL -X sasl.mechanism=%s -X sasl.username=%s -X sasl.password=%s -X ssl.ca.location=%s %s"
                        .formatted(
                                node.bootstrapServers(),
                                mechanism,
                                words[0],
                                words[1],
                                certificate,
                                arguments));
    }

    @Test
    void authorizedClientsContinueWhenCertificatesPasswordsAndPermissionsChangeUnderLoad()
            throws Exception {
        try (Admin admin = Admin.create(settings())) {
            admin.createTopics(List.of(new NewTopic(LOAD, 1, (short) 1))).all().get();
            for (String user : List.of("bob", "carol")) {
                setPassword(admin, user, "first");
                admin.createAcls(List.of(mayWrite(user))).all().get();
            }
            try (var alice = new SignedInWriter(settings(), LOAD, "alice");
                    var bob = new SignedInWriter(settings("bob", "first"), LOAD, "bob");
                    var carol = new SignedInWriter(settings("carol", "first"), LOAD, "carol")) {
                List<SignedInWriter> all = List.of(alice, bob, carol);
                all.forEach(SignedInWriter::awaitMore);

                String before = shownCertificate();
                Files.move(
                        directory.resolve("next.pem"),
                        directory.resolve("node.pem"),
                        StandardCopyOption.REPLACE_EXISTING);
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> !shownCertificate().equals(before));
                all.forEach(SignedInWriter::awaitMore);

                long changedNs = System.nanoTime();
                setPassword(admin, "bob", "second");
                bob.awaitEnd();
                assertThat(bob.wroteOnAfter(changedNs)).isLessThan(END_OF_OLD_PASSWORD.plus(BUSY));
                carol.awaitMore();

                admin.deleteAcls(List.of(mayWrite("carol").toFilter())).all().get();
                assertThat(carol.awaitEnd()).isInstanceOf(TopicAuthorizationException.class);
                alice.awaitMore();
                alice.stop();

                Map<Long, String> read = readAll();
                assertThat(all)
                        .allSatisfy(
                                each -> assertThat(read).containsAllEntriesOf(each.acknowledged()));
            }
        }
    }

    private static AclBinding mayWrite(String user) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, LOAD, PatternType.LITERAL),
                new AccessControlEntry(
                        "User:" + user, "*", AclOperation.WRITE, AclPermissionType.ALLOW));
    }

    /** The certificate that a new connection receives. */
    private static String shownCertificate() {
        return Program.shell(
                        "openssl s_client -connect %s </dev/null 2>/dev/null | openssl x509 -noout -fingerprint"
                                .formatted(node.bootstrapServers()))
                .output();
    }

    private static Map<Long, String> readAll() {
        var partition = new TopicPartition(LOAD, 0);
        Map<Long, String> read = new HashMap<>();
        try (var consumer =
                new KafkaConsumer<>(
                        settings(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1))
                        .forEach(record -> read.put(record.offset(), record.value()));
            }
        }
        return read;
    }

    @Test
    void noPasswordIsRevealed() throws Exception {
        try (Admin admin = Admin.create(settings())) {
            var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
            var told = admin.describeConfigs(List.of(broker)).all().get().get(broker);
            assertThat(told.get("ssl.keystore.location").value()).endsWith("node.pem");
            assertThat(told.get("sasl.jaas.config").isSensitive()).isTrue();
            assertThat(told.entries().toString()).doesNotContain("wonderland");
        }
    }
}

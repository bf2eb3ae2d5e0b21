package io.taffrail.systemtest.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.access.Questions.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The same users, ACLs and quotas make the same answers as in Kafka 4.3.1, which were recorded.
 *
 * <p>To record them again, start a stock Kafka with the lines of {@code
 * src/test/resources/access/stock-kafka.properties}, and name the address of its SASL listener:
 *
 * <pre>
 * mvn -o -Pquick -pl testing/system-tests -am test -Dexcluded.test.groups=swarm -Dtest=SameResponsesTest \
 *     -Dsurefire.failIfNoSpecifiedTests=false -Dstock=127.0.0.1:29095
 * </pre>
 */
@Tag("system")
class SameResponsesTest {

    private static final Path RECORDED = Path.of("src/test/resources/access/answers.txt");

    /** The first has every permission, and the last has none. */
    private static final List<String> USERS = List.of("admin", "alice", "bob", "eve");

    @TempDir Path directory;

    @Test
    void everyUserGetsTheResponsesOfAStockKafka() throws Exception {
        String stock = System.getProperty("stock");
        if (stock != null) {
            Files.write(RECORDED, responsesOf(stock));
            return;
        }
        try (Standalone node = Standalone.start(options())) {
            assertThat(responsesOf(node.bootstrapServers()))
                    .containsExactlyElementsOf(Files.readAllLines(RECORDED));
        }
    }

    private UpOptions options() {
        String users =
                USERS.stream()
                        .map(user ->
                                "user_%s=\"%s\"".formatted(user, SignedInSocket.passwordOf(user)))
                        .collect(Collectors.joining(" "));
        return new UpOptions(
                directory,
                0,
                0,
                "127.0.0.1",
                Map.of(
                        "listener.security.protocol.map",
                        "KAFKA:SASL_PLAINTEXT",
                        "sasl.enabled.mechanisms",
                        "PLAIN",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required "
                                + users
                                + ";",
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users",
                        "User:admin",
                        "offsets.topic.num.partitions",
                        "1"));
    }

    private static List<String> responsesOf(String address) throws Exception {
        try (Admin admin = Admin.create(settings(address))) {
            prepare(admin);
        }
        String host = address.substring(0, address.lastIndexOf(':'));
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        List<String> responses = new ArrayList<>();
        for (String user : USERS) {
            for (Question question : Questions.all()) {
                responses.add(
                        "%s %s %s"
                                .formatted(
                                        user,
                                        question.name(),
                                        response(host, port, user, question)));
            }
        }
        return responses;
    }

    private static Map<String, Object> settings(String address) {
        return Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\"%s\";"
                        .formatted(SignedInSocket.passwordOf("admin")));
    }

    /** Uses a new connection, because a throttled connection is not read. */
    private static String response(String host, int port, String user, Question question)
            throws IOException {
        try (var socket = new SignedInSocket(host, port, user)) {
            String told;
            do {
                told =
                        Told.by(
                                socket.ask(question.request().get(), question.version()),
                                question.version());
                // A cluster needs a moment to allocate its first producer ids.
            } while (told.contains("LOAD_IN_PROGRESS"));
            return told;
        }
    }

    private static void prepare(Admin admin) throws Exception {
        admin.createTopics(
                        Stream.of("orders", "payments")
                                .map(name -> new NewTopic(name, 1, (short) 1))
                                .toList())
                .all()
                .get();
        for (String group : List.of("shop", "books")) {
            admin.alterConsumerGroupOffsets(
                            group,
                            Map.of(
                                    new TopicPartition("orders", 0),
                                    new OffsetAndMetadata(0),
                                    new TopicPartition("payments", 0),
                                    new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        admin.createAcls(
                        List.of(
                                allow("alice", AclOperation.READ, ResourceType.TOPIC, "orders"),
                                allow("alice", AclOperation.WRITE, ResourceType.TOPIC, "orders"),
                                allow("alice", AclOperation.READ, ResourceType.GROUP, "shop"),
                                allow(
                                        "alice",
                                        AclOperation.ALTER_CONFIGS,
                                        ResourceType.TOPIC,
                                        "orders"),
                                acl(
                                        "alice",
                                        AclOperation.CREATE,
                                        ResourceType.TOPIC,
                                        PatternType.PREFIXED,
                                        "alice-",
                                        AclPermissionType.ALLOW),
                                acl(
                                        "bob",
                                        AclOperation.ALL,
                                        ResourceType.TOPIC,
                                        PatternType.PREFIXED,
                                        "pay",
                                        AclPermissionType.ALLOW),
                                acl(
                                        "bob",
                                        AclOperation.READ,
                                        ResourceType.TOPIC,
                                        PatternType.LITERAL,
                                        "payments",
                                        AclPermissionType.DENY),
                                allow("bob", AclOperation.ALL, ResourceType.GROUP, "*"),
                                allow(
                                        "bob",
                                        AclOperation.DESCRIBE,
                                        ResourceType.CLUSTER,
                                        "kafka-cluster"),
                                allow(
                                        "bob",
                                        AclOperation.DESCRIBE_CONFIGS,
                                        ResourceType.CLUSTER,
                                        "kafka-cluster")))
                .all()
                .get();
        var bob = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "bob"));
        admin.alterClientQuotas(
                        List.of(
                                new ClientQuotaAlteration(
                                        bob,
                                        List.of(
                                                new ClientQuotaAlteration.Op(
                                                        "producer_byte_rate", 1.0)))))
                .all()
                .get();
    }

    private static AclBinding allow(
            String user, AclOperation operation, ResourceType type, String name) {
        return acl(user, operation, type, PatternType.LITERAL, name, AclPermissionType.ALLOW);
    }

    private static AclBinding acl(
            String user,
            AclOperation operation,
            ResourceType type,
            PatternType pattern,
            String name,
            AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry("User:" + user, "*", operation, permission));
    }
}

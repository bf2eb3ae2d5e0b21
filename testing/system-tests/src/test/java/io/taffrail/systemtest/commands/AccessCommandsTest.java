package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands for users and API keys, and each ACL preset with Kafka's own clients. */
@Tag("system")
class AccessCommandsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir private static Path directory;
    private static SecuredCalls node;

    @BeforeAll
    static void start() throws Exception {
        node = SecuredCalls.shared();
    }

    private static Program attempt(String line) {
        return node.run(
                SecuredNode.ADMIN,
                SecuredNode.PASSWORD,
                List.of((line + " --http " + node.httpUrl()).split(" ")));
    }

    private static String run(String line) {
        Program command = attempt(line);
        assertThat(command.exitCode()).as(command.output()).isZero();
        return command.output();
    }

    /** ACLs and passwords are applied in order, so a user who can authenticate has the ACLs. */
    private static void addUser(String user) {
        node.call("PUT", "users/" + user, "{'password':'s3cret'}");
    }

    @Test
    void deletingAUserRemovesKeysGroupsAndAcls() {
        run("acl add leaver read --topic t");
        addUser("leaver");
        run("user-group add leavers leaver");
        JsonNode key =
                JsonMapper.shared()
                        .readTree(
                                run(
                                        "api-key create --user leaver --label ci --expires 2d --format json"));
        assertThat(
                        Duration.between(
                                Instant.parse(key.path("created_at").asString()),
                                Instant.parse(key.path("expires_at").asString())))
                .isBetween(Duration.ofHours(47), Duration.ofHours(49));
        assertThat(run("api-key list --user leaver"))
                .contains(key.path("id").asString(), "ci")
                .doesNotContain(key.path("key").asString());
        assertThat(attempt("user add leaver").output()).contains("already exists");

        assertThat(run("user delete leaver")).contains("access has ended");

        assertThat(node.send("leaver", "GET", "/v3/clusters", "").statusCode()).isEqualTo(401);
        assertThat(run("api-key list") + run("user-group list") + run("acl list"))
                .doesNotContain("leaver");
    }

    @Test
    void anUnknownMemberIsAddedWithAWarning() {
        addUser("known");

        assertThat(run("user-group add typists known")).doesNotContain("Warning");
        assertThat(run("user-group add typists knwon"))
                .contains("Warning: User knwon has no password", "added knwon to typists");
    }

    @Test
    void aUsersQuotasAreInTheAccountAndInThePlanOfTheDeletion() {
        addUser("limited");
        node.call(
                "POST", "quotas:alter", "{'user':'limited','quotas':{'producer_byte_rate':1024}}");
        node.call(
                "POST",
                "quotas:alter",
                "{'user':'neighbour','quotas':{'consumer_byte_rate':1024}}");

        assertThat(node.send("limited", "GET", "quotas", "").statusCode()).isEqualTo(403);
        assertThat(node.send("limited", "GET", "account/quotas", "").body())
                .contains("producer_byte_rate")
                .doesNotContain("neighbour");
        assertThat(run("user delete limited --dry-run"))
                .contains("quotas (producer_byte_rate) are kept");
    }

    @Test
    void theLastAdministratorIsDeletedOnlyWithForce() {
        assertThat(attempt("user delete admin").output()).contains("only administrator", "--force");
        assertThat(run("user delete admin --force --dry-run")).contains("would be deleted");
    }

    @Test
    void aPrincipalIsRejectedWhereANameIsExpected() {
        for (String request :
                List.of(
                        "DELETE users/User:admin?force=true",
                        "PUT user-groups/staff/members/User:admin",
                        "PUT user-groups/Group:staff/members/admin")) {
            String[] words = request.split(" ");
            var response = node.send(SecuredNode.ADMIN, words[0], words[1], "");

            assertThat(response.statusCode()).as(request).isEqualTo(400);
            assertThat(response.body()).contains("Omit the prefix");
        }
    }

    @Test
    void withoutAGatewayOnlyTheCredentialsAreDeleted() {
        addUser("direct");
        // With SASL_PLAINTEXT, the command looks for a gateway only at the literal loopback names.
        String brokers =
                node.kafka(SecuredNode.ADMIN)
                        .getProperty("bootstrap.servers")
                        .replaceFirst(".*:", "LOCALHOST:");

        assertThat(
                        node.run(
                                        SecuredNode.ADMIN,
                                        "",
                                        List.of("user", "delete", "admin", "-b", brokers))
                                .output())
                .contains("--force");
        assertThat(
                        node.run(
                                        SecuredNode.ADMIN,
                                        "",
                                        List.of("user", "delete", "direct", "-b", brokers))
                                .output())
                .contains("direct was deleted", "ACLs and group memberships remain");
    }

    @Test
    void aPresetRejectsMissingAndUnusedOptions() {
        assertThat(attempt("acl add a consumer --topic t").output())
                .contains("requires --topic and --group");
        assertThat(attempt("acl add a operator --topic t").output())
                .contains("--topic does not apply");
        assertThat(attempt("acl add a producer --topic t --deny").output())
                .contains("cannot be combined");
    }

    @Test
    void eachPresetIsSufficientForItsClient() throws Exception {
        run("topic create shop-in -p 1");
        run("topic create totals -p 1");
        run("acl add writer producer --topic shop- --transactional-id shop- --prefix");
        run("acl add joiner streams --application-id join --topic shop-in --output-topic totals");
        run("acl add Group:readers consumer --topic totals --group report");
        run("acl add watcher operator");
        run("user-group add readers reader");
        List.of("writer", "joiner", "reader", "watcher").forEach(AccessCommandsTest::addUser);

        Properties writer = node.kafka("writer");
        writer.put("transactional.id", "shop-1");
        try (var producer =
                new KafkaProducer<>(writer, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("shop-in", "1", "a"));
            producer.send(new ProducerRecord<>("shop-in", "2", "b"));
            producer.commitTransaction();
        }
        try (KafkaStreams streams = joiner();
                var consumer = consumer("reader")) {
            streams.start();
            consumer.subscribe(List.of("totals"));
            List<String> values = new CopyOnWriteArrayList<>();
            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(200))
                                .forEach(each -> values.add(each.value()));
                        return values.contains("ab");
                    });
            consumer.commitSync();
        }
        try (Admin admin = Admin.create(node.kafka("watcher"));
                var consumer = consumer("watcher")) {
            assertThat(admin.listTopics().names().get()).contains("shop-in", "totals");
            assertThat(
                            admin.listConsumerGroupOffsets("report")
                                    .partitionsToOffsetAndMetadata()
                                    .get())
                    .isNotEmpty();
            assertThat(
                            admin.describeConfigs(
                                            List.of(
                                                    new ConfigResource(
                                                            ConfigResource.Type.TOPIC, "totals")))
                                    .all()
                                    .get())
                    .hasSize(1);
            assertThat(admin.listTransactions().all().get()).isNotEmpty();
            assertThatThrownBy(() -> admin.deleteTopics(List.of("totals")).all().get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            var partition = new TopicPartition("totals", 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThatThrownBy(() -> consumer.poll(TIMEOUT))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
        run("acl remove Group:readers consumer --topic totals --group report");
        await().untilAsserted(() -> assertThat(run("acl list")).doesNotContain("Group:readers"));
    }

    private static KafkaConsumer<String, String> consumer(String user) {
        Properties settings = node.kafka(user);
        settings.put("group.id", "report");
        settings.put("enable.auto.commit", "false");
        settings.put("auto.offset.reset", "earliest");
        settings.put("isolation.level", "read_committed");
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** Uses a repartition topic, a changelog topic and transactions. */
    private static KafkaStreams joiner() {
        var builder = new StreamsBuilder();
        builder.<String, String>stream("shop-in")
                .groupBy((_, _) -> "all")
                .reduce(String::concat, Materialized.as(Stores.inMemoryKeyValueStore("joined")))
                .toStream()
                .to("totals");
        Properties settings = node.kafka("joiner");
        settings.put("application.id", "join");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("transaction.timeout.ms", "60000");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("state.dir", directory.resolve("streams").toString());
        return new KafkaStreams(builder.build(), settings);
    }
}

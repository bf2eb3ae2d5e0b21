package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The life of a Kafka Streams application in a streams group on a secured node, as its operators
 * see it.
 */
@Tag("system")
class StreamsGroupToolsTest {
    private static final String APP = "tally";
    private static final ConditionFactory SOON =
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(300))
                    .atMost(Duration.ofSeconds(90));

    @TempDir Path directory;
    private SecuredCalls node;
    private final AtomicInteger processed = new AtomicInteger();

    @BeforeEach
    void findNode() throws Exception {
        node = SecuredCalls.shared();
    }

    @Test
    void anApplicationMigratesScalesAndIsResetAndDeleted() throws Exception {
        run("topic create clicks-in -p 2");
        run("acl add tallier streams --application-id tally --topic clicks-in");
        run("acl add onlooker consumer --group tally --topic clicks-in");
        List.of("tallier", "onlooker")
                .forEach(user -> node.call("PUT", "users/" + user, "{'password':'s3cret'}"));
        tool(
                "org.apache.kafka.tools.ConfigCommand",
                "--alter --entity-type groups --entity-name tally --add-config streams.num.standby.replicas=1,streams.initial.rebalance.delay.ms=0");

        try (KafkaStreams first = start("streams", 1);
                KafkaStreams second = start("streams", 2)) {
            SOON.ignoreExceptions()
                    .untilAsserted(() -> {
                        var place =
                                first.queryMetadataForKey("counts", "a", new StringSerializer());
                        assertThat(place.standbyHosts())
                                .hasSize(1)
                                .doesNotContain(place.activeHost());
                        assertThat(
                                        second.queryMetadataForKey(
                                                "counts", "a", new StringSerializer()))
                                .isEqualTo(place);
                        assertThat(run("group describe tally"))
                                .contains("Stable", "Streams", "tally-counts-repartition");
                    });
            process(1);
            assertIsShownAndProtected();
            leave(first);
            leave(second);
        }
        for (String protocol : List.of("classic", "streams")) {
            int before = processed.get();
            try (KafkaStreams instance = start(protocol, 1)) {
                process(before + 1);
                leave(instance);
            }
        }
        assertThat(processed).as("each record once").hasValue(3);

        assertThat(
                        streamsTool(
                                "--reset-offsets --group tally --input-topic clicks-in --to-earliest --execute"))
                .contains("clicks-in");
        assertThat(inputLag()).isEqualTo(3);
        run("group reset tally --topic clicks-in --to latest --execute");
        assertThat(inputLag()).isZero();
        assertThat(streamsTool("--delete --group tally --delete-all-internal-topics"))
                .contains("successful");
        assertThat(run("group list")).doesNotContain(APP);
    }

    private void assertIsShownAndProtected() throws IOException {
        assertThat(streamsTool("--list")).contains(APP);
        assertThat(streamsTool("--describe --group tally --members")).contains("ACTIVE", "STANDBY");
        assertThat(streamsTool("--describe --group tally")).contains("clicks-in");
        assertThat(node.call("GET", "consumer-groups/tally", "").path("type").asString())
                .isEqualTo("STREAMS");
        SOON.untilAsserted(() ->
                assertThat(node.call("GET", "/ui/v1/groups/tally", "").toString())
                        .contains("\"standby\":[\"1_", "\"endpoint\":\"localhost:2\""));
        assertThat(attempt("group delete tally").output()).contains("is active");
        assertThat(node.send("onlooker", "GET", "consumer-groups/tally", "").statusCode())
                .isEqualTo(403);
        assertThat(node.send("onlooker", "GET", "consumer-groups", "").statusCode()).isEqualTo(200);
    }

    private long inputLag() {
        return node.call("GET", "consumer-groups/tally/lags", "")
                .path("data")
                .valueStream()
                .filter(each -> each.path("topic_name").asString().equals("clicks-in"))
                .mapToLong(each -> each.path("lag").asLong())
                .sum();
    }

    private void process(int total) {
        // Kafka's tool resets a topic only if the group has an offset in each partition.
        run("produce clicks-in -p " + total % 2 + " a");
        SOON.until(() -> processed.get() >= total);
    }

    private KafkaStreams start(String protocol, int number) {
        var builder = new StreamsBuilder();
        builder.stream("clicks-in", Consumed.with(Serdes.String(), Serdes.String()))
                .peek((_, _) -> processed.incrementAndGet())
                .groupBy((_, page) -> page, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));
        Properties settings = node.kafka("tallier");
        settings.put("application.id", APP);
        settings.put("group.protocol", protocol);
        settings.put("application.server", "localhost:" + number);
        settings.put("state.dir", directory.resolve("state-" + number).toString());
        var streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        return streams;
    }

    private static void leave(KafkaStreams instance) {
        instance.close(
                CloseOptions.groupMembershipOperation(
                        CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }

    private Program attempt(String line) {
        return node.run(SecuredNode.ADMIN, "", List.of(line.split(" ")));
    }

    private String run(String line) {
        return outputOf(attempt(line));
    }

    private String streamsTool(String line) throws IOException {
        return tool("org.apache.kafka.tools.streams.StreamsGroupCommand", line);
    }

    private String tool(String mainClass, String line) throws IOException {
        Properties settings = node.kafka(SecuredNode.ADMIN);
        Path file = directory.resolve("admin.properties");
        try (var out = Files.newBufferedWriter(file)) {
            settings.store(out, null);
        }
        return outputOf(
                Program.kafkaTool(
                        mainClass,
                        "--bootstrap-server %s --command-config %s %s"
                                .formatted(settings.get("bootstrap.servers"), file, line)
                                .split(" ")));
    }

    private static String outputOf(Program program) {
        assertThat(program.exitCode()).as(program.output()).isZero();
        return program.output();
    }
}

package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A browser has every page of the dashboard open while a broker is killed and restarted. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("monitoring")
class DashboardOutageTest {

    private static final int WALK_S_MAX = 240;
    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";

    @TempDir private static Path directory;
    private static LocalCluster cluster;

    @BeforeAll
    static void up() {
        Installed.assumeChromium();
        cluster = LocalCluster.besideTheOther(directory, "--controllers", "1", "--gateways", "1");
    }

    @AfterAll
    static void down() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void everyPageShowsAnOutageAndItsEndWithoutAReloadAndTheTimelineHasTheExactElection()
            throws Exception {
        cluster.createTopic(TOPIC, 3);
        int broker = cluster.partition(TOPIC, 0).leader().id();
        try (var reader = new Reader()) {
            send("before the outage");
            awaitGroup();
            Program walk =
                    Program.runWithin(
                            WALK_S_MAX,
                            "node",
                            SourceTree.resolve("web-ui", "dev", "outage.mjs").toString(),
                            "--url",
                            cluster.httpUrl(1),
                            "--topic",
                            TOPIC,
                            "--group",
                            GROUP,
                            "--broker",
                            Integer.toString(broker),
                            "--kill",
                            command("kill", broker),
                            "--start",
                            command("start", broker));
            System.out.println(walk.output());
            assertThat(walk.exitCode()).as(walk.output()).isZero();
            timelineAgreesWithTheHistory(walk.output(), broker);
        }
    }

    private static String command(String verb, int broker) {
        return "%s cluster %s broker-%d --data %s"
                .formatted(SourceTree.LAUNCHER, verb, broker, directory);
    }

    /** Compares what the browser found with the controller's database. */
    private static void timelineAgreesWithTheHistory(String printed, int broker) {
        List<JsonNode> shown =
                printed.lines()
                        .filter(line -> line.startsWith("{"))
                        .map(JsonMapper.shared()::readTree)
                        .toList();
        String requested = cluster.controllerUrl(1) + "/controller/v1/events?kind=LEADER_CHANGED";
        JsonNode history =
                JsonMapper.shared()
                        .readTree(
                                Program.shell("curl -sf '" + requested + "&topic=" + TOPIC + "'")
                                        .output())
                        .path("items");
        List<JsonNode> lost =
                history.valueStream()
                        .filter(line -> line.at("/before/leader").asInt() == broker)
                        .toList();
        assertThat(lost).as("elections since broker %d went", broker).isNotEmpty();
        assertThat(shown).hasSameSizeAs(lost);
        for (JsonNode line : lost) {
            int leader = line.at("/after/leader").asInt();
            int epoch = line.at("/after/leaderEpoch").asInt();
            String text =
                    "%s: leader changed from broker %d to broker %d (broker down)"
                            .formatted(line.path("resource").asString(), broker, leader);
            JsonNode election =
                    shown.stream()
                            .filter(each -> each.path("text").asString().equals(text))
                            .findFirst()
                            .orElseThrow(() ->
                                    new AssertionError(text + " is not in the timeline: " + shown));
            assertThat(election.path("lane").asString()).isEqualTo("Broker " + leader);
            assertThat(election.path("facts").valueStream().map(JsonNode::asString))
                    .contains("Reason: LEADER_FENCED")
                    .contains("Log entry: " + line.path("id").asLong())
                    .anySatisfy(fact ->
                            assertThat(fact)
                                    .startsWith("Before → after: leader " + broker + ";")
                                    .contains("→ leader " + leader + "; leaderEpoch " + epoch));
        }
    }

    /** Until the group has members and has read records, its page correctly has nothing to show. */
    private static void awaitGroup() {
        String asks = "curl -sf '%s/ui/v1/groups/%s'".formatted(cluster.httpUrl(1), GROUP);
        await("the group has read")
                .atMost(Duration.ofSeconds(60))
                .until(() -> Program.shell(asks).output().contains(TOPIC));
    }

    private static void send(String value) {
        assertThat(
                        Program.shell(
                                        "curl -sf -d '%s' '%s/topics/%s/records?partition=0'"
                                                .formatted(value, cluster.httpUrl(1), TOPIC))
                                .exitCode())
                .isZero();
    }

    /** A member that keeps reading throughout, so that the group and the cluster are healthy. */
    private static final class Reader implements AutoCloseable {

        private final KafkaConsumer<String, String> consumer;
        private final Thread thread;

        Reader() {
            var properties = new Properties();
            properties.put("bootstrap.servers", cluster.bootstrapServers());
            properties.put("group.id", GROUP);
            properties.put("auto.offset.reset", "earliest");
            properties.put("auto.commit.interval.ms", "500");
            properties.put("key.deserializer", StringDeserializer.class.getName());
            properties.put("value.deserializer", StringDeserializer.class.getName());
            consumer = new KafkaConsumer<>(properties);
            consumer.subscribe(List.of(TOPIC));
            thread = Thread.ofPlatform().name("reader").start(this::read);
        }

        private void read() {
            try (consumer) {
                while (true) {
                    consumer.poll(Duration.ofSeconds(1));
                }
            } catch (WakeupException end) {
                // Woken up to stop.
            }
        }

        @Override
        public void close() throws InterruptedException {
            consumer.wakeup();
            thread.join();
        }
    }
}

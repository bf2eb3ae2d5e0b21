package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the overview says about groups of real Java and librdkafka consumers. */
@Tag("system")
@Tag("swarm")
@Tag("monitoring")
@Timeout(400)
class GroupDiagnosesTest {

    private static final TopicPartition FIRST = new TopicPartition("backlog", 0);
    private static final TopicPartition SECOND = new TopicPartition("backlog", 1);

    private NodeProcess node;

    @Test
    void onlyTheGroupsWithAProblemHaveOne(@TempDir Path directory) throws Exception {
        try (var started = new NodeProcess(directory)) {
            node = started;
            node.start();
            prepare();
            Process kcat =
                    new ProcessBuilder(
                                    "kcat",
                                    "-b",
                                    node.bootstrapServers(),
                                    "-G",
                                    "librdkafka",
                                    "live",
                                    "quiet")
                            .redirectOutput(Redirect.DISCARD)
                            .redirectError(Redirect.DISCARD)
                            .start();
            try (var classic = consumer("classic", Map.of(), "live", "quiet");
                    var incremental =
                            consumer(
                                    "incremental",
                                    Map.of("group.protocol", "consumer"),
                                    "live",
                                    "quiet");
                    var working = consumer("working", Map.of("max.poll.records", 1), "backlog");
                    var stuck = consumer("stuck", Map.of("enable.auto.commit", false), "backlog")) {
                await().pollInSameThread()
                        .pollInterval(Duration.ofMillis(200))
                        .during(Duration.ofSeconds(100))
                        .atMost(Duration.ofSeconds(110))
                        .failFast(() -> {
                            post("live", "1");
                            Stream.of(classic, incremental, working, stuck)
                                    .forEach(each -> each.poll(Duration.ofMillis(20)));
                            Map<String, String> problems = problems();
                            assertThat(problems.keySet())
                                    .as("%s", problems)
                                    .isSubsetOf("working", "stuck", "stopped");
                            assertThat(problems.getOrDefault("working", ""))
                                    .doesNotContain("stuck");
                        })
                        .until(kcat::isAlive);

                Map<String, String> problems = problems();
                assertThat(problems.get("working")).contains("behind");
                assertThat(problems.get("stuck")).contains("may be stuck on backlog-");
                assertThat(problems.get("stopped")).contains("has no consumers");
            } finally {
                kcat.destroyForcibly();
            }
        }
    }

    private void prepare() throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            admin.createTopics(
                            Stream.of("live", "quiet", "backlog")
                                    .map(name -> new NewTopic(name, 2, (short) 1))
                                    .toList())
                    .all()
                    .get();
            post("quiet", "1");
            for (TopicPartition each : List.of(FIRST, SECOND)) {
                Program.shell(
                        "seq 2000 | kcat -P -b %s -t backlog -p %d"
                                .formatted(node.bootstrapServers(), each.partition()));
            }
            for (String group : List.of("working", "stuck", "stopped")) {
                admin.alterConsumerGroupOffsets(
                                group,
                                Map.of(
                                        FIRST,
                                        new OffsetAndMetadata(0),
                                        SECOND,
                                        new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
        }
    }

    private KafkaConsumer<String, String> consumer(
            String group, Map<String, Object> more, String... topics) {
        var settings = new HashMap<>(more);
        settings.put("bootstrap.servers", node.bootstrapServers());
        settings.put("group.id", group);
        var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topics));
        return consumer;
    }

    private void post(String topic, String value) {
        assertThat(
                        Program.shell(
                                        "curl -sf -d %s %s/topics/%s/records"
                                                .formatted(value, node.httpUrl(), topic))
                                .exitCode())
                .isZero();
    }

    /** By the name of the group or other subject. */
    private Map<String, String> problems() {
        String overview = Program.shell("curl -sf " + node.httpUrl() + "/ui/v1/overview").output();
        Map<String, String> problems = new HashMap<>();
        for (JsonNode each : JsonMapper.shared().readTree(overview).requiredAt("/health/details")) {
            problems.put(each.path("name").asString(""), each.path("what").asString());
        }
        return problems;
    }
}

package io.taffrail.systemtest.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.NodeProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The flight recorder reports every wait of a node's network threads and partition loops, however
 * short, so a blocking call fails this test on any machine.
 */
@Tag("system")
@Tag("alone")
class EventLoopsTest {

    private static final List<String> WAITS =
            List.of("ThreadPark", "ThreadSleep", "FileForce", "SocketRead");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void noEventLoopWaits() throws Exception {
        run(1_000);
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void aLargeRequestMissesNoHeartbeat() throws Exception {
        run(5_000);
    }

    private void run(int topics) throws Exception {
        Path recording = directory.resolve("waits.jfr");
        try (var node = new NodeProcess(directory)) {
            var cold = new ColdTopic(node);
            node.start();
            cold.fill();
            node.stop();
            node.environment()
                    .merge("TAFFRAIL_JAVA_OPTS", recorder(recording), (a, b) -> a + " " + b);
            node.start(
                    "log.cleaner.backoff.ms=100",
                    "taffrail.broker.maintenance-ms=500",
                    "taffrail.storage.url=file://" + directory.resolve("store"));
            Map<String, Object> client = Map.of("bootstrap.servers", node.bootstrapServers());
            useRecords(client, node.httpUrl());
            long readBefore = bytesReadByLoops(node.pid());
            cold.read();
            // Loading a class can also read from the disk.
            assertThat(bytesReadByLoops(node.pid()) - readBefore)
                    .isLessThan(ColdTopic.RECORDS * ColdTopic.RECORD_BYTES / 4);
            cold.compactAndUpload();
            assertThat(cold.get("/actuator/prometheus"))
                    .containsPattern(
                            "taffrail_disk_activity_bytes_total\\{activity=.compaction.*} [1-9]");
            try (Admin admin = Admin.create(client)) {
                inspect(admin);
                changeManyTopics(admin, topics);
            }
            assertThat(node.output())
                    .doesNotContain("did not respond", "no controller has confirmed");
            node.stop();
        }

        assertThat(waitsOfLoops(recording)).isEmpty();
    }

    private String recorder(Path recording) throws IOException {
        Path settings = directory.resolve("waits.jfc");
        String event =
                "<event name='jdk.%s'><setting name='enabled'>true</setting><setting name='stackTrace'>true</setting><setting name='threshold'>0 ms</setting></event>";
        Files.writeString(
                settings,
                WAITS.stream()
                        .map(event::formatted)
                        .collect(
                                Collectors.joining(
                                        "", "<configuration version='2.0'>", "</configuration>")));
        return "-XX:TieredStopAtLevel=1 -XX:StartFlightRecording=settings=%s,filename=%s"
                .formatted(settings, recording);
    }

    private static void useRecords(Map<String, Object> client, String url) throws Exception {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(
                Map.of(
                        "transactional.id",
                        "writer",
                        "group.id",
                        "readers",
                        "auto.offset.reset",
                        "earliest",
                        "group.protocol",
                        "consumer"));
        try (var producer =
                        new KafkaProducer<>(
                                settings, new StringSerializer(), new StringSerializer());
                var consumer =
                        new KafkaConsumer<>(
                                settings, new StringDeserializer(), new StringDeserializer());
                var http = HttpClient.newHttpClient()) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "key", "value")).get();
            producer.commitTransaction();
            consumer.subscribe(List.of("orders"));
            assertThat(consumer.poll(Duration.ofSeconds(60))).hasSize(1);
            consumer.commitSync();
            assertThat(
                            consumer.offsetsForTimes(
                                    consumer.assignment().stream()
                                            .collect(
                                                    Collectors.toMap(
                                                            Function.identity(), _ -> 0L))))
                    .hasSize(1);
            var post =
                    HttpRequest.newBuilder(URI.create(url + "/topics/orders/records"))
                            .header("Idempotency-Key", "one")
                            .POST(HttpRequest.BodyPublishers.ofString("1"));
            assertThat(http.send(post.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isBetween(200, 201);
        }
    }

    private static void inspect(Admin admin) throws Exception {
        int broker = admin.describeCluster().controller().get().id();
        assertThat(admin.describeLogDirs(List.of(broker)).allDescriptions().get()).hasSize(1);
        assertThat(admin.describeMetadataQuorum().quorumInfo().get().voters()).hasSize(1);
        assertThat(admin.listGroups().all().get()).hasSize(1);
        assertThat(admin.listTransactions().all().get()).isNotEmpty();
    }

    private static void changeManyTopics(Admin admin, int topics) throws Exception {
        List<String> names = IntStream.range(0, topics).mapToObj(i -> "topic-" + i).toList();
        var retention =
                new AlterConfigOp(
                        new ConfigEntry("retention.ms", "100000"), AlterConfigOp.OpType.SET);

        admin.createTopics(names.stream().map(name -> new NewTopic(name, 1, (short) 1)).toList())
                .all()
                .get();
        admin.incrementalAlterConfigs(
                        names.stream()
                                .collect(
                                        Collectors.toMap(
                                                name ->
                                                        new ConfigResource(
                                                                ConfigResource.Type.TOPIC, name),
                                                _ -> List.of(retention))))
                .all()
                .get();
        admin.createPartitions(
                        names.stream()
                                .collect(
                                        Collectors.toMap(
                                                name -> name, _ -> NewPartitions.increaseTo(2))))
                .all()
                .get();
        admin.deleteTopics(names).all().get();

        assertThat(admin.listTopics().names().get()).doesNotContainAnyElementsOf(names);
    }

    private static Set<String> waitsOfLoops(Path recording) throws IOException {
        Set<String> waits = new TreeSet<>();
        int events = 0;
        try (var file = new RecordingFile(recording)) {
            for (; file.hasMoreEvents(); events++) {
                RecordedEvent event = file.readEvent();
                if (event.getThread() == null || event.getStackTrace() == null) {
                    continue;
                }
                String thread = String.valueOf(event.getThread().getJavaName());
                List<String> calls =
                        event.getStackTrace().getFrames().stream()
                                .map(EventLoopsTest::call)
                                .toList();
                if ((thread.matches(".*-io-\\d+-\\d+")
                                || thread.startsWith("partitions-") && !isIdleOrClosing(calls))
                        && !isForLock(calls)) {
                    waits.add(
                            thread.replaceAll("-\\d+", "")
                                    + " "
                                    + calls.subList(0, Math.min(calls.size(), 12)));
                }
            }
        }
        assertThat(events).as("recorded waits of other threads").isPositive();
        return waits;
    }

    private static boolean isIdleOrClosing(List<String> calls) {
        return calls.contains("Partition.close")
                || calls.size() > 2 && calls.get(2).startsWith("ThreadLoop.");
    }

    /** As Linux has counted them, which includes sendfile and read-ahead. */
    private static long bytesReadByLoops(long pid) throws IOException {
        long bytes = 0;
        for (File thread :
                Objects.requireNonNullElse(
                        new File("/proc/" + pid + "/task").listFiles(), new File[0])) {
            try {
                if (Files.readString(thread.toPath().resolve("comm"))
                        .matches("(?s)partitions-.*|.*-io.*")) {
                    bytes +=
                            Long.parseLong(
                                    Files.readString(thread.toPath().resolve("io"))
                                            .replaceAll("(?s).*read_bytes: (\\d+).*", "$1"));
                }
            } catch (IOException ended) {
                // Loops do not end.
            }
        }
        return bytes;
    }

    /** A contended lock is held only briefly. */
    private static boolean isForLock(List<String> calls) {
        return calls.stream().limit(8).anyMatch(call -> call.endsWith("Lock.lock"));
    }

    private static String call(RecordedFrame frame) {
        return frame.getMethod().getType().getName().replaceAll(".*\\.", "")
                + "."
                + frame.getMethod().getName();
    }
}

package io.taffrail.systemtest;

import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates mirrored topics on broker 1, and reports any status for them, without a source. */
public final class ScriptedMirror implements AutoCloseable {

    private final Admin admin;
    private final KafkaProducer<byte[], byte[]> producer;
    private final Map<String, UUID> ids = new HashMap<>();

    public ScriptedMirror(Map<String, Object> connection) {
        admin = Admin.create(connection);
        producer =
                new KafkaProducer<>(
                        connection, new ByteArraySerializer(), new ByteArraySerializer());
    }

    public void create(String topic, int partitions, Map<String, String> settings)
            throws Exception {
        var all = new HashMap<>(settings);
        all.put(MirrorConfigs.SOURCE, "elsewhere");
        all.put(MirrorConfigs.IN_PROGRESS, "true");
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            replicas.put(partition, List.of(1));
        }
        Uuid id =
                admin.createTopics(List.of(new NewTopic(topic, replicas).configs(all)))
                        .topicId(topic)
                        .get();
        ids.put(topic, new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> admin.listTopics().names().get().contains(topic));
    }

    public void createStatusTopic() throws Exception {
        admin.createTopics(List.of(new NewTopic(MirrorStatus.TOPIC, Map.of(0, List.of(1)))))
                .all()
                .get();
    }

    public void report(String topic, long reportedMs, MirrorStatus.Partition... partitions)
            throws Exception {
        report(topic, new MirrorStatus(reportedMs, List.of(partitions)).encode());
    }

    /** Reports as the mirror of that topic. */
    public void reportProblem(String topic, MirrorReport.Kind kind, String problem)
            throws Exception {
        long nowMs = System.currentTimeMillis();
        var part = new MirrorReport.Part(kind, MirrorStatus.UNKNOWN, List.of(problem));
        var report =
                new MirrorReport(
                        nowMs, nowMs, "elsewhere:9092", List.of(ids.get(topic)), List.of(part));
        producer.send(
                        new ProducerRecord<>(
                                MirrorStatus.TOPIC,
                                MirrorReport.key(ids.get(topic)),
                                report.encode()))
                .get();
    }

    public void report(String topic, byte[] value) throws Exception {
        producer.send(
                        new ProducerRecord<>(
                                MirrorStatus.TOPIC, MirrorStatus.key(ids.get(topic)), value))
                .get();
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
    }
}

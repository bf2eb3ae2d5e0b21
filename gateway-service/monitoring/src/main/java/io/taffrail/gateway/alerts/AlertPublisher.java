package io.taffrail.gateway.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes alerts to their topic, if this is the live gateway with the lowest id. The topic is its
 * only state, so a successor resolves the alerts of its predecessor. Used by one thread.
 */
public final class AlertPublisher {

    private static final int TIMEOUT_MS = 5_000;

    /** Above this limit, problems are not checked until the topic accepts writes again. */
    private static final int UNSENT_MAX = 1_000;

    /**
     * Keeps a week of history, and then the last event of each alert. One in-sync replica suffices,
     * so that the loss of the others can be reported.
     */
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "cleanup.policy", "compact",
                    "min.compaction.lag.ms", "604800000",
                    "min.insync.replicas", "1");

    /** The clients of the cluster. */
    public record Cluster(
            ClusterMetadata metadata,
            ClusterAdmin admin,
            PartitionWriter writer,
            PartitionReader reader) {}

    private final int nodeId;
    private final TopicPartition partition;
    private final long delayMs;
    private final Cluster cluster;
    private final Supplier<Observation> problems;
    private final Clock clock;
    private final Deque<AlertEvent> unsent = new ArrayDeque<>();

    private @Nullable AlertLog log;
    private String topicId = "";

    public AlertPublisher(
            int nodeId,
            String topic,
            long delayMs,
            Cluster cluster,
            Supplier<Observation> problems,
            Clock clock) {
        this.nodeId = nodeId;
        this.partition = new TopicPartition(topic, 0);
        this.delayMs = delayMs;
        this.cluster = cluster;
        this.problems = problems;
        this.clock = clock;
    }

    /**
     * Checks the cluster once. Blocks.
     *
     * @return why alerts cannot be published now, or null
     */
    public @Nullable Rejection check() {
        MetadataImage image = cluster.metadata().image();
        TopicImage topic = image.topic(partition.topic());
        boolean isPublisher =
                !image.gateways().isEmpty() && image.gateways().getFirst().id() == nodeId;
        if (!isPublisher || topic == null || !topic.id().toString().equals(topicId)) {
            log = null;
            unsent.clear();
        }
        if (!isPublisher) {
            return null;
        }
        if (topic == null) {
            var wanted = new NewTopic(partition.topic(), 1, (short) -1, Map.of(), SETTINGS);
            return errorOf(cluster.admin().createTopic(wanted, false));
        }
        AlertLog known = log;
        if (known == null || !known.follow()) {
            log = null;
            known = new AlertLog(cluster.reader(), partition, new AlertStates(delayMs));
            Rejection error = known.load();
            if (error != null) {
                return error;
            }
            log = known;
            topicId = topic.id().toString();
        }
        // These will follow everything that is in the topic.
        unsent.forEach(known.states()::replay);
        if (unsent.size() < UNSENT_MAX) {
            unsent.addAll(known.states().observe(problems.get(), clock.now()));
        }
        Rejection error = send();
        known.readAhead(cluster.metadata());
        return error;
    }

    private @Nullable Rejection send() {
        for (AlertEvent event = unsent.peek(); event != null; event = unsent.peek()) {
            var batch = new BatchWriter(Compression.NONE, AlertLog.BYTES_MAX);
            batch.append(
                    clock.nowMs(), event.alert().id().getBytes(UTF_8), event.toJson(), List.of());
            Rejection error =
                    errorOf(
                            cluster.writer()
                                    .produce(
                                            partition, batch.build(), ProduceAcks.ALL, TIMEOUT_MS));
            if (error != null) {
                return error;
            }
            unsent.remove();
        }
        return null;
    }

    private static <T> @Nullable Rejection errorOf(CompletableFuture<CallResult<T>> response) {
        return response.join() instanceof CallResult.Failure<T>(var error) ? error : null;
    }
}

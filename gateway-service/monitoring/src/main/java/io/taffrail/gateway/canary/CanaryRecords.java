package io.taffrail.gateway.canary;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Writes records to the canary's topic and reads them back. */
public final class CanaryRecords {

    static final TopicPartition PARTITION = new TopicPartition(CanaryTopic.NAME, 0);

    private static final int TIMEOUT_MS = 5_000;
    private static final int WAIT_MS = 1_000;
    private static final int BYTES_MAX = 4_096;
    private static final Map<String, String> SETTINGS =
            Map.of("retention.ms", "600000", "segment.bytes", "1048576");

    private final ClusterMetadata metadata;
    private final ClusterAdmin admin;
    private final PartitionWriter writer;
    private final PartitionReader reader;
    private final Clock clock;
    private final AtomicBoolean isCreatingTopic = new AtomicBoolean();

    public CanaryRecords(
            ClusterMetadata metadata,
            ClusterAdmin admin,
            PartitionWriter writer,
            PartitionReader reader,
            Clock clock) {
        this.metadata = metadata;
        this.admin = admin;
        this.writer = writer;
        this.reader = reader;
        this.clock = clock;
    }

    /**
     * Why no record can be written yet, or null. Creates a missing topic, and returns
     * LEADER_NOT_AVAILABLE until it exists. Any other reason requires operator action.
     */
    @Nullable Rejection unavailability() {
        MetadataImage image = metadata.image();
        TopicImage topic = image.topic(CanaryTopic.NAME);
        if (topic != null) {
            return topic.internal() ? null : userTopicError();
        }
        if (image.brokers().isEmpty()) {
            return new Rejection(ErrorCode.LEADER_NOT_AVAILABLE, "no broker is registered yet");
        }
        create();
        return new Rejection(
                ErrorCode.LEADER_NOT_AVAILABLE, "topic " + CanaryTopic.NAME + " is being created");
    }

    private static Rejection userTopicError() {
        return new Rejection(
                ErrorCode.TOPIC_ALREADY_EXISTS,
                "topic " + CanaryTopic.NAME + " is a user topic: the canary does not write to it");
    }

    private void create() {
        if (isCreatingTopic.compareAndSet(false, true)) {
            var topic = new NewTopic(CanaryTopic.NAME, 1, (short) -1, Map.of(), SETTINGS);
            admin.createTopic(topic, false).whenComplete((_, _) -> isCreatingTopic.set(false));
        }
    }

    /** Writes a record with acks=all and reads it back; false when that fails. */
    CompletableFuture<Boolean> roundTrip(long number) {
        return writer.produce(PARTITION, batch(number), ProduceAcks.ALL, TIMEOUT_MS)
                .thenCompose(this::read)
                .exceptionally(_ -> false);
    }

    private CompletableFuture<Boolean> read(CallResult<Produced> written) {
        return written.fold(
                at ->
                        new ReadCursor(reader, PARTITION, at.baseOffset())
                                .read(BYTES_MAX, WAIT_MS)
                                .thenApply(Read.Records.class::isInstance),
                _ -> CompletableFuture.completedFuture(false));
    }

    private ByteBuffer batch(long number) {
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        var batch = new BatchWriter(Compression.NONE, BYTES_MAX);
        batch.append(clock.nowMs(), null, value, List.of());
        return batch.build();
    }
}

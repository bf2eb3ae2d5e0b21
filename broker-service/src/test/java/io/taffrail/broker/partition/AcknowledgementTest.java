package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a producer gets its response for each {@code acks} value, and what is readable by then. */
class AcknowledgementTest {

    private static final PartitionId ID = new PartitionId("orders", new UUID(0, 1), 0);

    @TempDir Path root;

    private final List<Runnable> syncs = new ArrayList<>();

    /** The high watermark at the time of each response. */
    private final List<Long> respondedAt = new ArrayList<>();

    @Test
    void withOneReplicaAcknowledgedRecordsAreReadable() throws IOException {
        Partition partition = partition(LogConfig.DEFAULT, 1);
        append(partition, Acks.LEADER);
        append(partition, Acks.LEADER);
        assertThat(respondedAt).as("it is not on the disk yet").isEmpty();
        sync();
        assertThat(respondedAt).containsExactly(1L);
        sync();
        assertThat(respondedAt).containsExactly(1L, 2L);
    }

    @Test
    void withOneReplicaAndNoSyncsRecordsAreAcknowledgedAndReadableImmediately() throws IOException {
        Partition partition =
                partition(LogConfig.DEFAULT.toBuilder().flushMessages(Long.MAX_VALUE).build(), 1);
        append(partition, Acks.LEADER);
        assertThat(respondedAt).containsExactly(1L);
    }

    @Test
    void withAcksOneTheLeaderDoesNotWaitForOtherReplicas() throws IOException {
        Partition partition = partition(LogConfig.DEFAULT, 1, 2);
        append(partition, Acks.LEADER);
        append(partition, Acks.ALL);
        sync();
        assertThat(respondedAt).as("nothing is replicated").containsExactly(0L);
    }

    @Test
    void withAcksZeroTheProducerIsNotDelayed() throws IOException {
        append(partition(LogConfig.DEFAULT, 1), Acks.NONE);
        assertThat(respondedAt).containsExactly(0L);
    }

    private void sync() {
        List<Runnable> begun = List.copyOf(syncs);
        syncs.clear();
        begun.forEach(Runnable::run);
    }

    private void append(Partition partition, Acks acks) {
        partition.append(
                new PendingAppend(
                        new AppendRequest(TestLog.batch(1), AppendOrigin.CLIENT),
                        acks,
                        Long.MAX_VALUE,
                        () -> {},
                        response -> respondedAt.add(highWatermark(partition))));
    }

    private static long highWatermark(Partition partition) {
        PartitionView view = partition.view();
        return view == null ? -1 : view.highWatermark();
    }

    private Partition partition(LogConfig config, Integer... replicas) throws IOException {
        var store =
                new SyncedAtOnce(root, 1) {
                    @Override
                    public void sync(PartitionLog log, Loop loop, Runnable onSynced) {
                        var task = log.beginSync();
                        if (task != null) {
                            syncs.add(() -> {
                                log.completeSync(task);
                                onSynced.run();
                            });
                        }
                    }
                };
        var image = PartitionImage.created(0, List.of(replicas), List.of(replicas));
        var ports = QuietPorts.of(1, store, () -> 5);
        var opened = new Partition(ID, ports, new HandLoop(), image, true, config, 1);
        opened.open().join();
        return opened;
    }
}

package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.kernel.metadata.PartitionImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log that nobody has read or written since its broker started. */
class IdleLogTest {

    private static final PartitionId ID = new PartitionId("orders", new UUID(0, 1), 0);

    @TempDir Path root;

    @Test
    void retentionReachesItAllTheSame() throws IOException {
        var store = new SyncedAtOnce(root, 1);
        Partition before = partition(store, LogConfig.DEFAULT.withRetention(-1, -1));
        before.append(
                new PendingAppend(
                        new AppendRequest(TestLog.batch(3), AppendOrigin.CLIENT),
                        Acks.ALL,
                        Long.MAX_VALUE,
                        () -> {},
                        answer -> {}));
        before.maintain(Long.MAX_VALUE);
        assertThat(startOffset(before)).isZero();
        store.close(ID);

        Partition idle = partition(store, LogConfig.DEFAULT);
        idle.maintain(Long.MAX_VALUE);
        idle.maintain(Long.MAX_VALUE);
        assertThat(startOffset(idle)).isEqualTo(3);
    }

    @Test
    void itIsNotOpenedWhereThereIsNothingToDo() throws IOException {
        var store = new SyncedAtOnce(root, 1);
        Partition before = partition(store, LogConfig.DEFAULT.withRetention(-1, -1));
        before.append(
                new PendingAppend(
                        new AppendRequest(TestLog.batch(3), AppendOrigin.CLIENT),
                        Acks.ALL,
                        Long.MAX_VALUE,
                        () -> {},
                        answer -> {}));
        store.close(ID);

        Partition idle = partition(store, LogConfig.DEFAULT.withRetention(-1, 1 << 20));
        idle.maintain(Long.MAX_VALUE);
        assertThat(idle.isOpen()).isFalse();
    }

    @Test
    void oneThatWasNeverWrittenIsNotCreatedForIt() throws IOException {
        Partition unused = partition(new SyncedAtOnce(root, 1), LogConfig.DEFAULT);
        unused.maintain(Long.MAX_VALUE);
        assertThat(unused.isOpen()).isFalse();
    }

    private static long startOffset(Partition partition) {
        return Objects.requireNonNull(partition.view()).log().logStartOffset();
    }

    private static Partition partition(LogStore store, LogConfig config) {
        var image = PartitionImage.created(0, List.of(1), List.of(1));
        var ports = QuietPorts.of(1, store, () -> 5);
        return new Partition(ID, ports, new HandLoop(), image, false, config, 1);
    }
}

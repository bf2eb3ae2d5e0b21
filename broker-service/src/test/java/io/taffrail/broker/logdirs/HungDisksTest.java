package io.taffrail.broker.logdirs;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.disk.DiskProbe;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HungDisksTest {

    @TempDir private Path healthy;
    @TempDir private Path slow;
    private final Queue<Runnable> slowWrites = new ArrayDeque<>();
    private final HungDisks disks =
            new HungDisks(path ->
                    new DiskProbe(
                            Disk.real(),
                            path,
                            path.equals(slow) ? slowWrites::add : Runnable::run));

    @Test
    void oneHungDiskFencesTheBrokerUntilItResponds() {
        assertThat(isHungAfter(4_500, 2, 10_000)).isFalse();
        assertThat(isHungAfter(1_000, 2, 10_000)).isTrue();

        slowWrites.remove().run();

        assertThat(isHungAfter(500, 2, 10_000)).isFalse();
    }

    @Test
    void aDiskThatIsOnlySlowFencesNothing() {
        for (int i = 0; i < 10; i++) {
            assertThat(isHungAfter(4_500, 2, 1_000)).isFalse();
            slowWrites.remove().run();
        }
    }

    @Test
    void aLongerLagLimitAllowsASlowerDisk() {
        assertThat(isHungAfter(29_000, 2, 60_000)).isFalse();
        assertThat(isHungAfter(2_000, 2, 60_000)).isTrue();
    }

    @Test
    void theOnlyBrokerIsNotProbed() {
        assertThat(isHungAfter(60_000, 1, 10_000)).isFalse();
        assertThat(slowWrites).isEmpty();
    }

    @Test
    void aDiskThatHasGoneOfflineNoLongerCounts() {
        assertThat(isHungAfter(6_000, 2, 10_000)).isTrue();

        disks.tick(withBrokers(2), List.of(healthy), 10_000);

        assertThat(disks.isHung()).isFalse();
    }

    private boolean isHungAfter(long ms, int brokers, long lagMaxMs) {
        for (long at = 0; at < ms; at += DiskProbe.TICK_MS) {
            disks.tick(withBrokers(brokers), List.of(slow, healthy), lagMaxMs);
        }
        return disks.isHung();
    }

    private static MetadataImage withBrokers(int count) {
        MetadataImage image = MetadataImage.EMPTY;
        for (int id = 1; id <= count; id++) {
            var node =
                    new NodeImage(
                            id,
                            NodeRole.BROKER,
                            id,
                            new UUID(1, id),
                            List.of(),
                            null,
                            false,
                            false,
                            List.of());
            image = image.evolve(new NodeRegistered(node), id);
        }
        return image;
    }
}

package io.taffrail.broker.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.queue.state.QueueSettings;
import io.taffrail.broker.queue.state.SharePartition;
import io.taffrail.broker.queue.state.Snapshot;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.wire.QueueKey;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class QueueMemoryTest {

    private final SharedPool pool = new SharedPool(25 << 20);

    /** Adds a queue that tracks as many records as it may, and returns their number. */
    private int fill() {
        var state =
                new SharePartition(
                        Snapshot.startingAt(0, LeaderEpochs.EMPTY, 0),
                        LeaderEpochs.EMPTY,
                        0,
                        QueueSettings.of(EffectiveConfigs.ofCluster(MetadataImage.EMPTY), "g"),
                        0,
                        0);
        var memory = new QueueMemory(pool, new QueueKey("g", new UUID(1, 2), 0));
        state.admit(Math.min(state.room(), memory.remainingCapacity(state)));
        memory.charge(state);
        return state.tracked();
    }

    @Test
    void waitingRecordsLeaveMemoryForLocksAndLocksForNewQueues() {
        for (int i = 0; i < 5; i++) {
            assertThat(fill()).isEqualTo(12_000);
        }
        for (int i = 0; i < 5; i++) {
            assertThat(fill()).isEqualTo(2_000);
        }
        fill();
        for (int i = 0; i < 50; i++) {
            assertThat(fill()).isEqualTo(64);
        }
        assertThat(pool.isExhausted()).isFalse();
    }
}

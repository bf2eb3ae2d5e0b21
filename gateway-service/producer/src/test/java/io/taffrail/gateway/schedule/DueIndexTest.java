package io.taffrail.gateway.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.keys.KeyMemory;
import io.taffrail.gateway.schedule.Entry.State;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DueIndexTest {

    private static KeyHash key(int number) {
        return KeyHash.of(ByteBuffer.allocate(Integer.BYTES).putInt(0, number));
    }

    @Test
    void itAgreesWithASortedListWhileItGrowsAndShrinks() {
        long seed = Long.getLong("seed", 1);
        System.out.println("seed " + seed);
        var random = new Random(seed);
        var memory = new KeyMemory(IndexSpace.onHeap(16 << 20));
        var index = new DueIndex(memory);
        Map<KeyHash, Entry> model = new HashMap<>();
        long largestBytes = 0;
        for (int round = 0, offset = 0; round < 8 || !model.isEmpty(); round++) {
            for (int i = 0; round < 8 && i < 6_000; i++) {
                var entry =
                        new Entry(
                                State.WAITING,
                                random.nextInt(1_000),
                                offset++,
                                key(random.nextInt(30_000)));
                assertThat(index.put(entry)).isTrue();
                model.put(entry.key(), entry);
                if (i % 50 == 0) {
                    index.move(entry, State.HELD);
                }
            }
            index.releaseHeld();
            List<Entry> sorted = model.values().stream().sorted().toList();
            assertThat(index.countDue(500))
                    .isEqualTo(sorted.stream().filter(each -> each.dueMs() <= 500).count());
            assertThat(index.after(sorted.getFirst(), 10))
                    .isEqualTo(sorted.stream().skip(1).limit(10).toList());
            List<Entry> due = index.due(Long.MAX_VALUE, 3_000);
            assertThat(due).isNotEmpty().isEqualTo(sorted.subList(0, due.size()));
            due.forEach(each -> index.remove(each.key()));
            due.forEach(each -> model.remove(each.key()));
            largestBytes = Math.max(largestBytes, memory.takenBytes());
            index.shrink();
        }

        assertThat(index.first()).isNull();
        assertThat(memory.takenBytes()).isLessThan(largestBytes / 10);
        index.close();
        assertThat(memory.takenBytes()).isZero();
    }

    @Test
    void aFullIndexStillReplacesAndRemovesRecords() {
        var index = new DueIndex(new KeyMemory(IndexSpace.onHeap(4_096)));
        int count = 0;
        while (index.put(new Entry(State.WAITING, 5, count, key(count)))) {
            count++;
        }

        assertThat(index.size()).isEqualTo(count).isPositive();
        assertThat(index.put(new Entry(State.WAITING, 1, count, key(3)))).isTrue();
        assertThat(index.due(1, 10)).map(Entry::key).containsExactly(key(3));
        index.remove(key(3));
        assertThat(index.put(new Entry(State.WAITING, 5, count + 1, key(count)))).isTrue();
    }
}

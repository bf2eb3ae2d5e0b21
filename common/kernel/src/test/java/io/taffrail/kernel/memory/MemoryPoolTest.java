package io.taffrail.kernel.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.memory.MemoryPool.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which requests get memory, wait for it or are rejected. */
class MemoryPoolTest {

    private static final int STEPS = 2_000;
    private static final int BYTES_MAX = 100;
    private static final int WAITING_MAX = 5;

    static List<Long> seeds() {
        Long given = Long.getLong("seed");
        return given != null ? List.of(given) : LongStream.range(0, 50).boxed().toList();
    }

    @Test
    void aLargeRequestIsNotOvertakenBySmallOnes() {
        var share = new MemoryPool<String>(BYTES_MAX, WAITING_MAX);
        assertThat(share.request("first", 60)).isEqualTo(Verdict.TAKEN);
        assertThat(share.request("large", 80)).isEqualTo(Verdict.WAITS);
        assertThat(share.request("small", 10)).isEqualTo(Verdict.WAITS);
        assertThat(share.release(60)).containsExactly("large", "small");
    }

    @Test
    void aRequestLargerThanThePoolIsServedAlone() {
        var share = new MemoryPool<String>(BYTES_MAX, WAITING_MAX);
        share.request("first", 1);
        assertThat(share.request("huge", 1_000)).isEqualTo(Verdict.WAITS);
        assertThat(share.release(1)).containsExactly("huge");
        assertThat(share.request("next", 1)).isEqualTo(Verdict.WAITS);
    }

    @Test
    void aCancelledRequestUnblocksThoseBehindIt() {
        var share = new MemoryPool<String>(BYTES_MAX, WAITING_MAX);
        share.request("first", 60);
        share.request("large", 80);
        share.request("small", 10);
        assertThat(share.cancel("large")).containsExactly("small");
    }

    @Test
    void newWorkIsRejectedWhenManyWaitButWorkInProgressIsNot() {
        var share = new MemoryPool<Integer>(BYTES_MAX, 1);
        share.request(0, BYTES_MAX);
        share.request(1, 1);
        assertThat(share.request(2, 1)).isEqualTo(Verdict.REJECTED);
        assertThat(share.requestInProgress(3, 1)).isEqualTo(Verdict.WAITS);
    }

    /** Replay one with {@code -Dseed=}. */
    @ParameterizedTest
    @MethodSource("seeds")
    void memoryIsGrantedInOrderAndNeverBeyondTheLimit(long seed) {
        var random = new Random(seed);
        var share = new MemoryPool<Integer>(BYTES_MAX, WAITING_MAX);
        Map<Integer, Integer> holders = new HashMap<>();
        Map<Integer, Integer> wishes = new HashMap<>();
        Deque<Integer> queue = new ArrayDeque<>();
        for (int who = 0; who < STEPS; who++) {
            List<Integer> served = List.of();
            if (random.nextInt(3) > 0 || holders.isEmpty()) {
                int bytes = 1 + random.nextInt(BYTES_MAX);
                wishes.put(who, bytes);
                switch (share.request(who, bytes)) {
                    case TAKEN -> {
                        assertThat(queue).as("those who waited before %s", who).isEmpty();
                        holders.put(who, bytes);
                    }
                    case WAITS -> queue.add(who);
                    case REJECTED -> assertThat(queue).hasSize(WAITING_MAX);
                }
            } else if (random.nextInt(5) == 0 && !queue.isEmpty()) {
                int leaver = new ArrayList<>(queue).get(random.nextInt(queue.size()));
                queue.remove(leaver);
                served = share.cancel(leaver);
            } else {
                int holder = new ArrayList<>(holders.keySet()).get(random.nextInt(holders.size()));
                served = share.release(holders.remove(holder));
            }
            for (int next : served) {
                assertThat(next).isEqualTo(queue.remove());
                holders.put(next, wishes.get(next));
            }
            long held = holders.values().stream().mapToInt(Integer::intValue).sum();
            assertThat(share.takenBytes()).isEqualTo(held).isLessThanOrEqualTo(BYTES_MAX);
            assertThat(share.waitingCount()).isEqualTo(queue.size());
            if (!queue.isEmpty()) {
                assertThat(held + wishes.get(queue.element()))
                        .as("what the first in the queue waits for")
                        .isGreaterThan(BYTES_MAX);
            }
        }
    }
}

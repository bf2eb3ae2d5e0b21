package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.NodeMemory.Use;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many partly received requests on the default budget, without sockets or time. */
class FrameMemoryTest {

    private static final int FIRST_BYTES = 17 * 1024;

    private final NodeMemory memory = new NodeMemory(256 << 20, 512 << 20);
    private final Queue<Runnable> loop = new ArrayDeque<>();

    @ParameterizedTest
    @ValueSource(ints = {20_000, 60_000, 1_000_000, 10_000_000})
    void aThousandSlowRequestsDoNotDelayAFastOneOfTheSameSize(int bytes) {
        List<Request> slow = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            slow.add(new Request(bytes));
            assertThat(slow.getLast().step()).isTrue();
            slow.getLast().frame.markSlow();
        }
        for (Request each : slow) {
            while (each.capacityBytes < bytes && each.step()) {
                // Everything but its last byte arrives.
            }
        }

        var fast = new Request(bytes);
        while (!fast.isComplete) {
            assertThat(fast.step()).isTrue();
        }
    }

    /** Replay one with {@code -Dseed=}. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everyMixOfPartialRequestsCompletesWithinThePools(long seed) {
        var random = new Random(seed);
        List<Request> open = new ArrayList<>();
        for (int i = 1 + random.nextInt(2_000); i > 0; i--) {
            open.add(new Request(1 + random.nextInt(1 << (10 + random.nextInt(17)))));
        }
        while (!open.isEmpty()) {
            Collections.shuffle(open, random);
            boolean hasProgressed = false;
            for (Request each : open) {
                if (random.nextInt(4) == 0) {
                    each.frame.markSlow();
                }
                hasProgressed |= each.step();
            }
            assertThat(Use.values()).allMatch(use -> memory.pool(use).freeBytes() >= 0);
            for (Request each : open) {
                // Some clients disconnect.
                each.isComplete |= random.nextInt(200) == 0;
                if (each.isComplete) {
                    each.frame.release();
                }
            }
            assertThat(hasProgressed | open.removeIf(each -> each.isComplete) | !loop.isEmpty())
                    .as("progress with seed %d", seed)
                    .isTrue();
            while (!loop.isEmpty()) {
                loop.remove().run();
            }
        }
        assertThat(Use.values())
                .allMatch(use ->
                        memory.pool(use).takenBytes() + memory.slowShare(use).takenBytes() == 0);
    }

    static LongStream seeds() {
        Long given = Long.getLong("seed");
        return given != null ? LongStream.of(given) : LongStream.range(0, 20);
    }

    private final class Request {
        final FrameMemory frame = new FrameMemory(memory, loop::add, () -> {});
        final int bytes;
        int capacityBytes;
        boolean isComplete;

        Request(int bytes) {
            this.bytes = bytes;
            frame.begin(bytes, ApiKeys.PRODUCE.id, false);
        }

        /** Doubles the buffer, or completes the request. Returns false if it has to wait. */
        boolean step() {
            boolean isLast = capacityBytes == bytes;
            int wantedBytes = Math.min(bytes, Math.max(FIRST_BYTES, 2 * capacityBytes));
            if (!frame.reserve(wantedBytes, isLast)) {
                return false;
            }
            capacityBytes = wantedBytes;
            isComplete = isLast;
            return true;
        }
    }
}

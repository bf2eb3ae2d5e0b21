package io.taffrail.gateway.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Chunked byte buffers, and their accounting in the budget. */
class HeldBytesTest {

    private static final int LENGTH = 1_000_000;

    private final MemoryBudget budget = new MemoryBudget(10 << 20, 1024, 1, 0);

    @Test
    void everyByteOfASocketMessageIsCounted() {
        var memory = new RequestMemory(64 << 20);
        try (HeldBytes held = memory.holdMessage()) {
            held.append(new byte[] {1, 2}, 0, 2);
            assertThat(memory.takenBytes()).isPositive();
            assertThat(held.toArray()).containsExactly(1, 2);
        }
        assertThat(memory.takenBytes()).isZero();
    }

    @Test
    void bytesAreReadBackUnchanged() throws IOException {
        byte[] bytes = new byte[LENGTH];
        new Random(1).nextBytes(bytes);
        try (var held = new HeldBytes(budget, new ChunkPool(0), HeldBytes.FIRST_BYTES)) {
            for (int at = 0; at < LENGTH; at += 9_999) {
                held.append(bytes, at, Math.min(9_999, LENGTH - at));
            }
            assertThat(held.toArray()).isEqualTo(bytes);
            assertThat(held.at(LENGTH - 1)).isEqualTo(bytes[LENGTH - 1]);
            var written = new ByteArrayOutputStream();
            held.writeTo(written);
            assertThat(written.toByteArray()).isEqualTo(bytes);
            byte[] part = new byte[300_000];
            held.copy(10_000, part, 0, part.length);
            assertThat(part).isEqualTo(Arrays.copyOfRange(bytes, 10_000, 310_000));
        }
    }

    @Test
    void bytesAreCountedUntilTheBufferIsClosed() throws InterruptedException {
        try (var held = new HeldBytes(budget, new ChunkPool(0), HeldBytes.FIRST_BYTES)) {
            held.append(new byte[HeldBytes.FIRST_BYTES], 0, HeldBytes.FIRST_BYTES);
            assertThat(budget.takenBytes()).isZero();
            assertThat(held.reserve(LENGTH)).isNull();
            assertThat(budget.takenBytes()).isGreaterThanOrEqualTo(LENGTH - HeldBytes.FIRST_BYTES);
            held.append(new byte[1], 0, 1);
            held.trim();
            assertThat(budget.takenBytes()).isBetween(1L, LENGTH / 2L);
        }
        assertThat(budget.takenBytes()).isZero();
    }
}

package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunksTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 63, 64, 65, 640, 1_000})
    void reusedChunksHoldOnlyTheirNewBytes(int length) {
        var chunks = new Chunks(64);
        List<byte[]> earlier = chunks.allocate(1_000);
        chunks.reuse(earlier);
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);

        List<byte[]> parts = chunks.allocate(length);
        parts.forEach(ByteBuffer.wrap(bytes)::get);
        chunks.allocate(1_000).forEach(other -> Arrays.fill(other, (byte) 0));

        assertThat(Chunks.join(parts, length)).isEqualTo(bytes);
        assertThat(parts.subList(0, length / 64)).allMatch(earlier::contains);
    }
}

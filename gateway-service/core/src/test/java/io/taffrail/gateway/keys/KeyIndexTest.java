package io.taffrail.gateway.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyIndexTest {

    @TempDir Path directory;

    @Test
    void anIndexInAFileLeavesNothingInItsDirectory() throws Exception {
        var index = new KeyIndex(new IndexSpace(0, IndexFiles.in(directory, 1 << 30), 1 << 30));

        assertThat(index.grow()).isTrue();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void withoutAWritableDirectoryTheHeapIsTheLimit() throws Exception {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(new IndexSpace(100, IndexFiles.in(file, 1_000), 1_000).bytesMax())
                .isEqualTo(100);
    }

    private static final int STEPS = 200_000;

    /** Keys with few distinct hashes occupy adjacent slots, which exposes errors in removal. */
    @Test
    @Tag("slow")
    void itBehavesLikeAMap() {
        long seed = Long.getLong("seed", new Random().nextLong());
        var random = new Random(seed);
        var index = new KeyIndex(new IndexSpace(2_000, IndexFiles.in(directory, 1 << 30), 1 << 30));
        Map<KeyHash, Long> expected = new HashMap<>();
        for (int step = 0; step < STEPS; step++) {
            KeyHash key = key(random);
            if (random.nextInt(3) == 0) {
                index.remove(key);
                expected.remove(key);
            } else {
                if (index.isFull()) {
                    index.grow();
                }
                index.put(key, step);
                expected.put(key, (long) step);
            }
            KeyHash other = key(random);
            assertThat(index.get(other))
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(expected.getOrDefault(other, KeyIndex.NONE));
        }
        assertThat(index.size()).as("seed %d", seed).isEqualTo(expected.size());
        expected.forEach(
                (key, offset) -> assertThat(index.get(key)).as("seed %d", seed).isEqualTo(offset));
    }

    private static KeyHash key(Random random) {
        long high = random.nextBoolean() ? random.nextLong() : (long) random.nextInt(50) << 57;
        return new KeyHash(high, random.nextInt(40));
    }

    @Test
    void aKeysHashDoesNotDependOnItsBufferPosition() {
        byte[] bytes = "xxapplexx".getBytes();
        var apart = ByteBuffer.wrap("apple".getBytes());
        assertThat(KeyHash.of(ByteBuffer.wrap(bytes, 2, 5))).isEqualTo(KeyHash.of(apart));
        assertThat(KeyHash.of(ByteBuffer.wrap(bytes).slice(2, 5))).isEqualTo(KeyHash.of(apart));
        assertThat(KeyHash.of(ByteBuffer.allocateDirect(5).put(apart.duplicate()).flip()))
                .isEqualTo(KeyHash.of(apart));
        assertThat(KeyHash.of(apart).high()).isNotEqualTo(KeyHash.of(apart).low());
    }
}

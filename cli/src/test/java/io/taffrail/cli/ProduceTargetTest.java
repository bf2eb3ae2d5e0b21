package io.taffrail.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The producer settings that {@code produce} derives from its topic. */
class ProduceTargetTest {

    @ParameterizedTest
    @CsvSource({
        "1, 1048588, all, none, 524288",
        "12, 1048588, all, none, 131072",
        "1, 200000, all, none, 200000",
        "1, 1048588, 0, none, 131072",
        "1, 1048588, all, zstd, 131072"
    })
    void batchesAreLargeOnlyIfTheyAreAcknowledgedAndUncompressed(
            int partitions, int limitBytes, String acks, String compression, int batchBytes) {
        var target = new ProduceTarget("orders", true, partitions, limitBytes, false, -1);

        assertThat(target.configure(new Properties(), acks, compression))
                .containsEntry("batch.size", batchBytes);
    }
}

package io.taffrail.broker.storage.validation;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.HeapLimits;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A batch that would not fit into the heap is rejected before it is acknowledged. */
class HeapLimitsTest {

    private static final LogConfig COMPACTED =
            LogConfig.DEFAULT.toBuilder().isCompacted(true).build();

    private final BatchValidator validator =
            new BatchValidator(new HeapLimits(1_600_000), SharedPool.unlimited());

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "SNAPPY", "LZ4", "ZSTD"})
    void aCompressedRecordMayTakeASixteenthOfTheHeap(Compression codec) {
        assertThat(validate(codec, 30, 99_000, LogConfig.DEFAULT)).isNull();
        Rejection rejected = validate(codec, 1, 100_000, LogConfig.DEFAULT);
        assertThat(rejected.reason()).isEqualTo(ErrorCode.MESSAGE_TOO_LARGE);
        assertThat(rejected.message()).contains("allows 100000", "TAFFRAIL_HEAP");
    }

    @Test
    void aBatchOfACompactedTopicMayTakeAnEighthOfTheHeap() {
        assertThat(validate(Compression.NONE, 1, 199_000, COMPACTED)).isNull();
        assertThat(validate(Compression.NONE, 1, 200_000, LogConfig.DEFAULT)).isNull();
        assertThat(validate(Compression.NONE, 1, 200_000, COMPACTED).message())
                .contains("200000", "TAFFRAIL_HEAP");
    }

    private Rejection validate(Compression codec, int records, int valueBytes, LogConfig config) {
        var writer = new BatchWriter(codec, Integer.MAX_VALUE);
        for (int i = 0; i < records; i++) {
            writer.append(NOW_MS, new byte[1], new byte[valueBytes], List.of());
        }
        return validator.validate(writer.build(), AppendOrigin.CLIENT, config, NOW_MS);
    }
}

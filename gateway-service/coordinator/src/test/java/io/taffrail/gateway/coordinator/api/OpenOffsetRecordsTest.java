package io.taffrail.gateway.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.CommittedOffset;
import io.taffrail.gateway.coordinator.group.offsets.PendingOffset;
import io.taffrail.gateway.coordinator.group.offsets.PendingOffsetChanged;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenOffsetRecordsTest {

    @ParameterizedTest
    @CsvSource({"-1, 00000003", "1000, 0001000300000000000003e8"})
    void onlyAKnownStartTimeNeedsVersion1(long startMs, String prefix) {
        var offset = new CommittedOffset(42, 5, "note", 2_000, -1, new UUID(1, 2));
        var entry =
                new PendingOffsetChanged(
                        "g",
                        7,
                        new TopicPartition("orders", 0),
                        new PendingOffset((short) 3, startMs, offset));
        ByteBuffer stored =
                ByteBuffer.allocate(128)
                        .put(HexFormat.of().parseHex(prefix))
                        .put(OffsetRecords.value(offset))
                        .flip();
        var codec = new GroupRecords();

        assertThat(codec.value(entry)).isEqualTo(stored);
        assertThat(codec.read(codec.key(entry), stored)).isEqualTo(entry);
    }
}

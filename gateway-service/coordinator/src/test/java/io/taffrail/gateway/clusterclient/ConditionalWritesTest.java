package io.taffrail.gateway.clusterclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import io.taffrail.protocol.wire.AppendOutcome.Appended;
import io.taffrail.protocol.wire.AppendOutcome.Changed;
import io.taffrail.protocol.wire.AppendOutcome.ReadAgain;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConditionalWritesTest {

    private static final TopicPartition PARTITION = new TopicPartition("facts", 0);

    @Test
    void aBatchIsAppendedOnlyAtTheExpectedEndOffset() {
        try (var cluster = new MemoryCluster()) {
            cluster.addTopic(PARTITION.topic(), 1);

            assertThat(writeTwo(cluster, 0)).isEqualTo(CallResult.of(new Appended(0, -1)));
            assertThat(writeTwo(cluster, 2)).isEqualTo(CallResult.of(new Appended(2, -1)));
            assertThat(writeTwo(cluster, 2)).isEqualTo(CallResult.of(new Changed(4)));
            assertThat(writeTwo(cluster, 5)).isEqualTo(CallResult.of(new ReadAgain()));
        }
    }

    private static CallResult<AppendOutcome> writeTwo(MemoryCluster cluster, long endOffset) {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.append(1_000, utf8("a"), utf8("1"), List.of());
        writer.append(1_000, utf8("b"), utf8("2"), List.of());
        var condition = AppendCondition.nothingSince(endOffset);
        return cluster.appendIf(PARTITION, writer.build(), condition, 1_000).join();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

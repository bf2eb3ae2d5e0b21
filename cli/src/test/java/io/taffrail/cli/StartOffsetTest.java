package io.taffrail.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.command.TargetCluster;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartOffsetTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @ParameterizedTest
    @CsvSource({
        "start,10",
        "beginning,10",
        "earliest,10",
        "end,20",
        "latest,20",
        "17,17",
        "3,10",
        "+5,15",
        "-0,20",
        "-99999,10",
        "orders:0=12,12",
        "orders:1=12,10"
    })
    void aPositionResolvesToAnOffsetWithinTheLog(String text, long offset) {
        assertThat(find(text)).containsEntry(ORDERS, offset);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x",
                "+",
                "-",
                "@",
                "@noon",
                "1.5",
                "+a",
                "banana",
                "stored",
                "group:billing"
            })
    void otherTextIsRejected(String text) {
        assertThatThrownBy(() -> find(text))
                .hasMessageContaining("'" + text + "' is not an offset");
    }

    @Test
    void aTimeWithoutItsAtSignIsRejected() {
        assertThatThrownBy(() -> find("1700000000000")).hasMessageContaining("looks like a time");
    }

    private static Map<TopicPartition, Long> find(String text) {
        try (var consumer = new MockConsumer<byte[], byte[]>("earliest")) {
            consumer.assign(Set.of(ORDERS));
            consumer.updateBeginningOffsets(Map.of(ORDERS, 10L));
            consumer.updateEndOffsets(Map.of(ORDERS, 20L));
            return StartOffset.parse(text, new TargetCluster()).find(consumer, Set.of(ORDERS));
        }
    }
}

package io.taffrail.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedAccessorTest {

    @ParameterizedTest
    @ValueSource(shorts = {4, 12})
    void itCountsTheElementsOfAllArraysAndLimitsTheirSum(short version) {
        var topic =
                new FetchTopic()
                        .setTopic("orders")
                        .setPartitions(
                                IntStream.range(0, 100)
                                        .mapToObj(i -> new FetchPartition().setPartition(i))
                                        .toList());
        ByteBuffer bytes =
                MessageUtil.toByteBufferAccessor(
                                new FetchRequestData().setTopics(List.of(topic, topic)), version)
                        .buffer();
        var accessor = new BoundedAccessor(bytes.duplicate(), 202);

        assertThat(new FetchRequestData(accessor, version).topics()).hasSize(2);
        assertThat(accessor.elements()).isEqualTo(202);
        assertThatThrownBy(() -> new FetchRequestData(new BoundedAccessor(bytes, 201), version))
                .hasMessageContaining("more than 201");
    }
}

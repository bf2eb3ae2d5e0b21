package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.wire.ApiCatalog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WideRequestsTest {
    private final List<Integer> bufferSizes = new ArrayList<>();
    private final WideRequests wide = new WideRequests(bufferSizes::add);

    @Test
    void pipeliningResumesWhenRequestsBecomeNarrow() {
        connect("apache-kafka-java", OptionalLong.of(300));
        assertThat(waitsAfter(409)).isFalse();
        assertThat(bufferSizes).isEmpty();
        assertThat(waitsAfter(205, 205)).isTrue();
        assertThat(waitsAfter(20_000)).isTrue();
        assertThat(waitsAfter(1)).isFalse();
        assertThat(bufferSizes).containsExactly(102_400);
    }

    @ParameterizedTest
    @CsvSource({
        "apache-kafka-java,30000",
        "apache-kafka-java,",
        "kgo,300",
        ApiCatalog.SOFTWARE_NAME + ",300"
    })
    void distantAndOtherClientsKeepTheirBandwidth(String software, Long roundTripUs) {
        connect(
                software,
                roundTripUs == null ? OptionalLong.empty() : OptionalLong.of(roundTripUs));
        assertThat(waitsAfter(2_000)).isFalse();
        assertThat(bufferSizes).isEmpty();
    }

    private void connect(String software, OptionalLong roundTripUs) {
        wide.onPeerKnown(
                PeerName.of(new ApiVersionsRequestData().setClientSoftwareName(software), "client"),
                roundTripUs);
    }

    private boolean waitsAfter(int... batchesByTopic) {
        var request = new ProduceRequestData();
        for (int batches : batchesByTopic) {
            request.topicData()
                    .add(
                            new ProduceRequestData.TopicProduceData()
                                    .setName("t" + request.topicData().size())
                                    .setPartitionData(
                                            Collections.nCopies(
                                                    batches,
                                                    new ProduceRequestData
                                                            .PartitionProduceData())));
        }
        wide.onRequest(request);
        return wide.isLastWide();
    }
}

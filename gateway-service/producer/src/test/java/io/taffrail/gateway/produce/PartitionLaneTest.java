package io.taffrail.gateway.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.link.Acks;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.PartitionWriter;
import io.taffrail.gateway.link.PartitionWriter.Produced;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.transaction.VirtualTime;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PartitionLaneTest {

    private final List<String> sent = new ArrayList<>();
    private final List<Rejection> rejections = new ArrayList<>();
    private long producers;

    private final Deliveries ignored =
            new Deliveries() {
                @Override
                public void delivered(
                        int firstTag, int count, int partition, long baseOffset, long timeMs) {}

                @Override
                public void refused(int firstTag, int count, Rejected rejected) {}
            };

    /** Sends two records, of which the broker rejects the first. */
    private void sendTwo(Rejection first) {
        rejections.add(first);
        PartitionWriter writer =
                (_, batch, _, _) -> {
                    var header = new BatchHeader().wrap(batch, batch.position());
                    sent.add(header.producerId() + ":" + header.baseSequence());
                    return CompletableFuture.completedFuture(
                            rejections.isEmpty()
                                    ? Answer.of(new Produced(0, -1))
                                    : Answer.refused(rejections.removeFirst(), "by the test"));
                };
        var time = new VirtualTime();
        var lane =
                new PartitionLane(
                        new TopicPartition("t", 0),
                        Acks.ALL,
                        writer,
                        new ProducerIds(() ->
                                CompletableFuture.completedFuture(
                                        Answer.of(new ProducerIdentity(++producers, (short) 0)))),
                        new ByteBudget(1 << 20),
                        new ProducerLimits(1 << 20, 1_000, 5_000),
                        time,
                        time.new SteppedLoop());
        for (int i = 0; i < 2; i++) {
            lane.append(new NewRecord(null, new byte[1], List.of(), 0, 5), ignored, i, 0, 1 << 20);
            lane.kick();
        }
    }

    /**
     * The followers may have the batch, and the next leader would drop its successor as a
     * duplicate.
     */
    @Test
    void aSequenceIsNotReusedAfterTheLeadersDiskHasFailed() {
        sendTwo(Rejection.KAFKA_STORAGE_ERROR);

        assertThat(sent).containsExactly("1:0", "2:0");
    }

    @Test
    void anInvalidBatchCostsNoProducerId() {
        sendTwo(Rejection.INVALID_RECORD);

        assertThat(sent).containsExactly("1:0", "1:0");
    }
}

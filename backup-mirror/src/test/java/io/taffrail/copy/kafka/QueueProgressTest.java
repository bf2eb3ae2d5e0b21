package io.taffrail.copy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.FieldWriter;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which differences between a queue's state and its copy are the work of a worker. */
class QueueProgressTest {

    private record Run(long first, long last, int deliveries, long delayMs) {}

    private static byte[] state(long timeMs, long frontier, long accepted, Run... unfinished) {
        var out = new FieldWriter();
        out.u8(0);
        LongStream.of(timeMs, frontier, 0, accepted, 0, 0, 0, unfinished.length)
                .forEach(out::number);
        long end = 0;
        for (Run each : unfinished) {
            LongStream.of(each.first - end, each.last - each.first, each.deliveries)
                    .forEach(out::number);
            out.u8(each.delayMs > 0 ? 5 : 0);
            if (each.delayMs > 0) {
                out.number(each.delayMs);
                out.text("a reason");
            }
            end = each.last + 1;
        }
        return out.toBytes();
    }

    @Test
    void timeAndTheDivisionIntoRunsMakeNoDifference() {
        assertThat(
                        QueueProgress.of(
                                state(
                                        1,
                                        9,
                                        2,
                                        new Run(2, 3, 1, 500),
                                        new Run(4, 5, 1, 0),
                                        new Run(6, 8, 0, 0)),
                                0))
                .isEqualTo(QueueProgress.of(state(900, 6, 2, new Run(2, 5, 1, 0)), 0));
    }

    @Test
    void aCopyKeepsTheBacklogsThatStartBeforeItsEnd() {
        var out = new FieldWriter();
        out.u8(1);
        LongStream.of(1, 9, 1, 3, 0, 2, 0, 0, 0, 0, 2).forEach(out::number);
        for (long key : new long[] {-5, 6}) {
            out.fixed64(key);
            LongStream.of(4, 1).forEach(out::number);
        }
        byte[] state = out.toBytes();

        assertThat(QueueProgress.of(state, 0).backlogs()).isEqualTo(Map.of(-5L, 4L, 6L, 8L));
        assertThat(QueueProgress.of(Positions.withoutEpochs(state, 9), 0))
                .isEqualTo(QueueProgress.of(state, 0));
        assertThat(QueueProgress.of(Positions.withoutEpochs(state, 7), 5).backlogs())
                .isEqualTo(Map.of(-5L, 5L));
    }

    @Test
    void deletedRecordsMakeNoDifference() {
        assertThat(QueueProgress.of(state(1, 4, 0, new Run(2, 3, 1, 0)), 7))
                .isEqualTo(QueueProgress.of(state(1, 7, 0), 7))
                .isEqualTo(QueueProgress.startingAt(2, 7));
    }

    @Test
    void aDeliveryAnAcknowledgementAndAResetAreDifferences() {
        assertThat(QueueProgress.of(state(1, 4, 3, new Run(2, 2, 1, 0)), 0))
                .isNotEqualTo(QueueProgress.of(state(1, 4, 3, new Run(2, 2, 2, 0)), 0))
                .isNotEqualTo(QueueProgress.of(state(1, 4, 4), 0))
                .isNotEqualTo(QueueProgress.startingAt(2, 0));
    }
}

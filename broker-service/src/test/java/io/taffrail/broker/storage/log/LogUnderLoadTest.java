package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static io.taffrail.broker.storage.log.LogFixture.idempotent;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.memory.SharedPool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogUnderLoadTest {

    private static final long DAY_MS = 86_400_000;

    private LogFixture at;

    @BeforeEach
    void create(@TempDir Path directory) {
        at = new LogFixture(directory.resolve("orders-0"));
    }

    @Test
    void aNewProducerWaitsForMemoryWhileKnownOnesContinue() throws IOException {
        at.producerMemory = new SharedPool(1_000);
        at.open();
        for (int id = 1; id <= 4; id++) {
            assertThat(at.append(idempotent(id, 0, 0, 1))).isInstanceOf(Appended.class);
        }

        assertThat(
                        ((Rejected) at.produce(idempotent(5, 0, 0, 1)).getFirst())
                                .rejected()
                                .reason()
                                .isRetriable())
                .isTrue();
        assertThat(at.append(idempotent(1, 0, 1, 1))).isInstanceOf(Appended.class);
        assertThat(at.append(batch(1))).isInstanceOf(Appended.class);

        // A retry may still arrive after five minutes, but not after ten.
        at.log.tidy(DAY_MS, NOW_MS + 300_000);
        assertThat(((Appended) at.append(idempotent(2, 0, 0, 1))).isDuplicate()).isTrue();
        at.log.tidy(DAY_MS, NOW_MS + 600_000);
        // The batch that was in flight behind the rejected one does not overtake it.
        assertThat(
                        ((Rejected) at.produce(idempotent(5, 0, 1, 1)).getFirst())
                                .rejected()
                                .reason()
                                .isRetriable())
                .isTrue();
        assertThat(at.produce(idempotent(5, 0, 0, 1)).getFirst()).isInstanceOf(Appended.class);
        assertThat(at.produce(idempotent(5, 0, 1, 1)).getFirst()).isInstanceOf(Appended.class);
        at.log.close();
        assertThat(at.producerMemory.takenBytes()).isZero();
    }

    @Test
    void aSmallBatchDoesNotOvertakeAnOversizedFirstOneInTheSameWrite() throws IOException {
        at.config =
                at.config.toBuilder().maxMessageBytes(idempotent(1, 0, 0, 60).remaining()).build();
        at.open();

        assertThat(at.produce(idempotent(1, 0, 0, 100), idempotent(1, 0, 100, 1)))
                .extracting(each -> ((Rejected) each).rejected().reason())
                .containsExactly(ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.LEADER_NOT_AVAILABLE);
        assertThat(
                        at.produce(
                                idempotent(1, 0, 0, 50),
                                idempotent(1, 0, 50, 50),
                                idempotent(1, 0, 100, 1)))
                .extracting(each -> ((Appended) each).firstOffset())
                .containsExactly(0L, 50L, 100L);
    }

    @Test
    void replayingMoreProducersThanTheHeapHoldsKeepsTheNewest() throws IOException {
        at.open();
        for (int id = 0; id < 2_000; id++) {
            at.append(idempotent(id, 0, 0, 1));
        }
        at.sync();
        at.producerMemory = new SharedPool(50_000);
        at.open();

        assertThat(at.producerMemory.takenBytes()).isLessThanOrEqualTo(100_000);
        assertThat(((Appended) at.append(idempotent(1_999, 0, 0, 1))).isDuplicate()).isTrue();
    }

    @Test
    void aRetryGetsTheLogAppendTimeOfItsFirstAttempt() throws IOException {
        at.config = at.config.toBuilder().isLogAppendTime(true).build();
        at.open();
        at.append(batch(3));
        at.append(idempotent(1, 0, 0, 2));

        var retry =
                (Appended)
                        at.log.append(
                                new AppendRequest(idempotent(1, 0, 0, 2), AppendOrigin.CLIENT),
                                0,
                                NOW_MS + 5_000);

        assertThat(retry.isDuplicate()).isTrue();
        assertThat(retry.logAppendTimeMs()).isEqualTo(NOW_MS);
    }

    @Test
    void aTimestampBefore1970IsStoredUnlessTheTopicLimitsTheAge() throws IOException {
        at.open();
        assertThat(at.append(batch(1, -14_182_940_000L))).isInstanceOf(Appended.class);
        at.log.close();

        at.config = at.config.toBuilder().timestampBeforeMaxMs(DAY_MS).build();
        at.open();
        assertThat(at.append(batch(1, -14_182_940_000L))).isInstanceOf(Rejected.class);
    }

    @Test
    void aReadReportsTheBytesAvailableBeyondItsLimitAndItsSegment() throws IOException {
        int size = batch(10).remaining();
        at.config = at.config.toBuilder().segmentBytes(3 * size).build();
        at.open();
        for (int i = 0; i < 5; i++) {
            at.append(batch(10));
        }

        assertThat(available(20, size, 50)).isEqualTo(LogSlice.MORE_SEGMENTS);
        assertThat(available(20, size, 30)).isEqualTo(size);
        assertThat(available(30, size, 50)).isEqualTo(2L * size);
        assertThat(available(30, 0, 50)).isEqualTo(2L * size);
        assertThat(available(50, size, 50)).isZero();
    }

    private long available(long offset, int maxBytes, long upTo) throws IOException {
        return ((LogSlice) at.log.view().read(offset, maxBytes, upTo, false)).availableBytes();
    }
}

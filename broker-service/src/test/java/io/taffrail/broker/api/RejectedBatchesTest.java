package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.WorkTimer;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One write can have both a batch that was in flight behind a rejected one, and their retries. */
class RejectedBatchesTest {
    private static final Rejection FULL = new Rejection(ErrorCode.KAFKA_STORAGE_ERROR, "full");

    private final RejectedBatches rejected = new RejectedBatches(Clock.system());
    @TempDir Path directory;
    private LogFixture fixture;

    @BeforeEach
    void open() throws IOException {
        fixture = new LogFixture(directory);
        fixture.open();
    }

    @AfterEach
    void close() throws IOException {
        fixture.log.close();
    }

    @Test
    void aBatchInheritsTheErrorAlthoughItsRetryFailsBeforeItsResponse() {
        assertThat(append(request(0))).isInstanceOf(AppendResult.Appended.class);
        request(1).order().onRejected(FULL);

        AppendRequest inFlight = request(2);
        AppendResult result = append(inFlight);
        request(1).order().onRejected(FULL);
        request(2).order().onRejected(FULL);

        assertThat(inFlight.order().report(result))
                .isInstanceOfSatisfying(
                        AppendResult.Rejected.class,
                        each -> assertThat(each.rejected()).isEqualTo(FULL));
    }

    private AppendResult append(AppendRequest request) {
        return fixture.log.append(request, 1, LogFixture.NOW_MS);
    }

    private AppendRequest request(int sequence) {
        var writer = new BatchWriter(Compression.NONE, 1 << 10).producer(7, (short) 0, sequence);
        writer.append(LogFixture.NOW_MS, null, new byte[1], List.of());
        ByteBuffer batch = writer.build();
        return new AppendRequest(
                batch,
                AppendOrigin.CLIENT,
                null,
                WorkTimer.NONE,
                rejected.of("connection", "orders", 0, batch));
    }
}

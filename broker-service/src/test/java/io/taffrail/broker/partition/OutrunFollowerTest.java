package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.memory.WriteSource;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The follower keeps fetching, but has copied only one of ten records after 1.2 seconds. */
class OutrunFollowerTest implements Clock {

    private LoneBroker broker;
    private long nowMs = 2_000_000_000_000L;

    @BeforeEach
    void fallBehind(@TempDir Path root) throws IOException {
        broker = new LoneBroker(root, this);
        broker.controllerResponses();
        broker.otherHasAll();
        broker.append(10);
        nowMs += 1_200;
        broker.otherHas(1);
        broker.append(5);
    }

    @Test
    void appendsWaitUntilItHasCaughtUp() {
        broker.append(2);
        broker.fireTimers();
        assertThat(endOffset()).isEqualTo(10);

        broker.otherHasAll();
        broker.fireTimers();
        assertThat(endOffset()).isEqualTo(17);
    }

    @Test
    void aWaitingAppendTimesOutAndIsNotWritten() {
        var results = new ArrayList<AppendResult>();
        var batch = new BatchWriter(Compression.NONE, 1024);
        batch.append(nowMs, null, new byte[1], List.of());
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(batch.build(), AppendOrigin.CLIENT),
                                Acks.ALL,
                                nanoTime() + 1_000_000,
                                () -> {},
                                results::add));
        nowMs += 20;
        broker.fireTimers();
        assertThat(results).singleElement().asString().contains("REQUEST_TIMED_OUT");

        broker.otherHasAll();
        broker.fireTimers();
        assertThat(endOffset()).isEqualTo(15);
    }

    @Test
    void anAppendWhoseMemoryIsNeededIsWrittenAndOnlyItsResponseWaits() {
        var events = new ArrayList<String>();
        var batch = new BatchWriter(Compression.NONE, 1024);
        batch.append(nowMs, null, new byte[1], List.of());
        var source =
                new WriteSource() {
                    @Override
                    public boolean stall() {
                        return events.add("stalled");
                    }

                    @Override
                    public boolean blocksOthers() {
                        return true;
                    }
                };
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(batch.build(), AppendOrigin.CLIENT),
                                Acks.LEADER,
                                Long.MAX_VALUE,
                                () -> events.add("released"),
                                _ -> events.add("response"),
                                null,
                                null,
                                source));

        broker.fireTimers();
        assertThat(events).containsExactly("stalled", "released");
        assertThat(endOffset()).isEqualTo(16);
        assertThat(broker.partition().traffic().heldProduces()).isEqualTo(1);

        broker.otherHasAll();
        broker.fireTimers();
        assertThat(events).endsWith("response");
    }

    @Test
    void appendsContinueWhenItStopsFetching() {
        assertThat(endOffset()).isEqualTo(10);
        nowMs += 5_100;
        broker.fireTimers();
        assertThat(endOffset()).isEqualTo(15);
    }

    @Test
    void aBurstIsWrittenOnlyAsFarAsTheBacklogAllows() {
        broker.otherHasAll();
        broker.fireTimers();
        broker.otherHasAll();
        broker.beBusy();
        for (int i = 0; i < 60; i++) {
            var batch = new BatchWriter(Compression.NONE, 1 << 20);
            batch.append(nowMs, null, new byte[1_000_000], List.of());
            broker.partition()
                    .append(
                            new PendingAppend(
                                    new AppendRequest(batch.build(), AppendOrigin.CLIENT),
                                    Acks.LEADER,
                                    Long.MAX_VALUE,
                                    () -> {},
                                    _ -> {}));
        }
        broker.rest();
        assertThat(endOffset() - 15).isBetween(32L, 42L);

        broker.otherHasAll();
        broker.fireTimers();
        assertThat(endOffset() - 15).isEqualTo(60);
    }

    @Override
    public long nowMs() {
        return nowMs;
    }

    @Override
    public long nanoTime() {
        return nowMs * 1_000_000;
    }

    private long endOffset() {
        return broker.partition().view().log().endOffset();
    }
}

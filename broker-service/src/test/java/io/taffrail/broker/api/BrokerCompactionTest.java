package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.LoneBroker;
import io.taffrail.broker.storage.compact.CompactorActivity;
import io.taffrail.broker.storage.read.LogCompactionStatus;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCompaction.Log;
import io.taffrail.protocol.wire.BrokerCompactionRequest;
import io.taffrail.protocol.wire.BrokerCompactionResponse;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compaction status that a broker reports to gateways, over a connection. */
class BrokerCompactionTest {

    private static final CompactorActivity ACTIVITY =
            new CompactorActivity(2, 1, 9, 3, 0, 0, 0, 0, 0, 0, 0);

    @TempDir Path root;

    private @Nullable LogCompactionStatus standing;
    private @Nullable CompactorActivity activity = ACTIVITY;
    private OneHandler handler;

    @BeforeEach
    void start() throws Exception {
        var broker = new LoneBroker(root);
        handler =
                new OneHandler(
                        new BrokerCompactionHandler(
                                broker.partitions(), _ -> standing, () -> activity));
    }

    @AfterEach
    void close() {
        handler.close();
    }

    @Test
    void theLogsOfATopicAreReportedWithTheirStatus() throws Exception {
        standing = new LogCompactionStatus(7, 300, 100, 5_000, 900, null);
        assertThat(ask(LoneBroker.TOPIC))
                .isEqualTo(
                        new BrokerCompaction(
                                2,
                                1,
                                9,
                                3,
                                List.of(
                                        new Log(
                                                LoneBroker.TOPIC,
                                                0,
                                                true,
                                                7,
                                                300,
                                                100,
                                                5_000,
                                                900,
                                                null))));
        assertThat(ask("another").logs()).isEmpty();
        assertThat(ask(null).logs()).as("it can be compacted").isEmpty();
    }

    @Test
    void withoutATopicTheUncleanableLogsAreReported() throws Exception {
        standing = new LogCompactionStatus(0, 0, 100, -1, 0, "batch 3 is damaged");
        assertThat(ask(null).logs())
                .singleElement()
                .satisfies(log -> assertThat(log.failure()).isEqualTo("batch 3 is damaged"));
    }

    @Test
    void aBrokerWithoutACompactorReportsNoThreads() throws Exception {
        activity = null;
        assertThat(ask(null)).isEqualTo(BrokerCompaction.NONE);
    }

    private BrokerCompaction ask(@Nullable String topic) throws Exception {
        return handler.ask(new BrokerCompactionRequest(topic), BrokerCompactionResponse.class)
                .compaction();
    }
}

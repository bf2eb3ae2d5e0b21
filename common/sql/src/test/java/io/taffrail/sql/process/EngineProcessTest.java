package io.taffrail.sql.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.sql.EngineLimits;
import io.taffrail.sql.MemoryTopics;
import io.taffrail.sql.ScannedRecord.Header;
import io.taffrail.sql.SqlEngine;
import io.taffrail.sql.SqlFailure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs statements in a separate process, which the tests share until it exits. */
@Tag("slow")
class EngineProcessTest {

    private static final long MEMORY_BYTES = 64 << 20;

    private static final String LETTER = "{\"text\":\"" + "dear ".repeat(1_000) + "\"}";

    private static final EngineProcesses ENGINES = new EngineProcesses(MEMORY_BYTES);

    @AfterAll
    static void end() {
        ENGINES.close();
    }

    private final MemoryTopics topics =
            new MemoryTopics()
                    .withRecord(
                            "orders",
                            "ü",
                            "{\"id\":9007199254740993,\"total\":1.5,\"tags\":[1.10]}",
                            new Header("from", MemoryTopics.utf8("web")),
                            new Header("none", null))
                    .withRecord("orders", null, null)
                    .withRecord("orders", null, "{\"id\":\"x\"}")
                    .withType(
                            "days",
                            "{\"type\":\"record\",\"fields\":[{\"name\":\"day\",\"type\":{\"type\":\"date\",\"per_second\":1}}]}")
                    .with("days", "{\"day\":1}")
                    .with(
                            "letters",
                            () ->
                                    LongStream.range(0, 20_000)
                                            .mapToObj(i -> MemoryTopics.record(i, LETTER)))
                    .with(
                            "many",
                            () ->
                                    LongStream.range(0, 20_000)
                                            .mapToObj(i ->
                                                    MemoryTopics.record(i, "{\"n\":" + i + "}")));

    @Test
    void theResultMatchesThatOfTheEngine() {
        for (String sql :
                new String[] {
                    "SELECT *, TRY_CAST(id AS HUGEINT) * 1000 FROM orders ORDER BY \"offset\"",
                    "SELECT count(*), sum(n) FROM many WHERE timestamp > TIMESTAMPTZ '2020-01-01 00:00:00+00'",
                    "SELECT a.n FROM many a JOIN many b USING (n) ORDER BY n",
                    "SELECT repeat('x', 1000) FROM many",
                    // Larger in total than the memory limit.
                    "SELECT value FROM letters",
                    "SELECT day FROM days",
                    "SHOW TABLES"
                }) {
            var rows = new JsonRows();
            SqlJsonResult expected;
            try (var engine =
                    new SqlEngine(topics, new EngineLimits(MEMORY_BYTES, 1, Path.of("")))) {
                engine.run(sql, rows);
                expected = rows.result(engine.notes());
            }

            SqlJsonResult response = response(sql);

            assertThat(text(response)).as(sql).isEqualTo(text(expected));
            assertThat(response)
                    .usingRecursiveComparison()
                    .ignoringFields("rows")
                    .isEqualTo(expected);
        }
    }

    @Test
    void aTopicsRejectionBecomesTheFailure() {
        var rejection = new IllegalArgumentException("no right to read it");
        topics.with(
                "secret",
                () -> {
                    throw rejection;
                });

        assertThatThrownBy(() -> response("SELECT * FROM secret")).isSameAs(rejection);
        assertThatThrownBy(() -> response("SELECT * FROM ordrs"))
                .isInstanceOf(SqlFailure.class)
                .hasMessageContaining("did you mean orders");
        assertThat(text(response("SELECT 1"))).isEqualTo("[1]");
    }

    /** The engine tracks neither the strings of a vector nor the memory of other code. */
    @Test
    void aStatementThatNeedsTooMuchMemoryIsRejected() {
        assertThatThrownBy(() -> response("SELECT repeat('x', 200000) FROM many"))
                .isInstanceOf(SqlFailure.class)
                .hasMessageStartingWith(SqlFailure.OUT_OF_MEMORY);
        assertThat(text(response("SELECT 1"))).isEqualTo("[1]");
    }

    @Test
    void theProcessExitsWithItsParentEvenWhileItComputes() throws Exception {
        var reads = new AtomicInteger();
        var isRead = new CompletableFuture<SqlJsonResult>();
        topics.with(
                "factors",
                () -> {
                    // The first read is for the columns.
                    if (reads.incrementAndGet() == 2) {
                        isRead.complete(null);
                    }
                    return LongStream.range(0, 1)
                            .mapToObj(i -> MemoryTopics.record(i, "{\"factor\":2}"));
                });
        EngineProcess engine = ENGINES.acquire();
        CompletableFuture<SqlJsonResult> endless =
                CompletableFuture.supplyAsync(() ->
                        engine.execute(
                                "SELECT sum(a.range * b.range * factor) FROM range(1000000) a, range(1000000) b, factors",
                                topics));
        CompletableFuture.anyOf(isRead, endless).get(20, TimeUnit.SECONDS);

        // The operating system does this when the parent process exits.
        engine.process().getOutputStream().close();

        assertThat(engine.process().waitFor(20, TimeUnit.SECONDS)).isTrue();
        assertThat(endless)
                .failsWithin(5, TimeUnit.SECONDS)
                .withThrowableThat()
                .withCauseInstanceOf(EngineExitedException.class);
        ENGINES.release(engine);
    }

    private SqlJsonResult response(String sql) {
        EngineProcess engine = ENGINES.acquire();
        try {
            return engine.execute(sql, topics);
        } finally {
            ENGINES.release(engine);
        }
    }

    private static String text(SqlJsonResult response) {
        return new String(response.rows(), StandardCharsets.UTF_8);
    }
}

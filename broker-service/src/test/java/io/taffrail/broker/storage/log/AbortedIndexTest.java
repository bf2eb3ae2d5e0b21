package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static io.taffrail.broker.storage.log.LogFixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.producer.ActiveProducer;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares what {@code read_committed} consumers see with a list of the written batches, across
 * rolls, truncations, clean shutdowns and crashes.
 */
class AbortedIndexTest {

    private static final int PRODUCERS = 6;
    private static final int STEPS = 250;

    @TempDir Path directory;

    /**
     * @param producerId -1 for a non-transactional batch
     * @param outcome null for a batch with records, otherwise whether the marker commits
     */
    private record Written(long baseOffset, long lastOffset, long producerId, Boolean outcome) {}

    private final List<Written> written = new ArrayList<>();
    private final Map<Long, Integer> sequences = new HashMap<>();

    @Test
    void aLogWithoutAbortedTransactionsHasNoTransactionIndex() throws IOException {
        var at = new LogFixture(directory.resolve("orders-0"));
        at.open();
        at.appendConfirmed(transactional(1, 0, 0, 1));
        at.mark(1, 0, new TransactionMarker(true, 0));
        at.mark(2, 0, new TransactionMarker(false, 0));
        at.log.close();
        assertThat(at.directory.toFile().list()).noneMatch(name -> name.endsWith(".txnindex"));
    }

    @Test
    void aLongTransactionIsFoundAfterManyLaterOnesHaveEnded() throws IOException {
        var at = new LogFixture(directory.resolve("orders-0"));
        at.config = LogConfig.DEFAULT.withSegmentBytes(2_000);
        at.open();
        var abort = new TransactionMarker(false, 0);
        at.appendConfirmed(transactional(1, 0, 0, 1));
        for (int i = 0; i < 100; i++) {
            at.appendConfirmed(transactional(2, 0, i, 1));
            at.mark(2, 0, abort);
        }
        at.append(batch(1));
        at.mark(1, 0, abort);
        at.log.replicatedUpTo(Long.MAX_VALUE);

        assertThat(CommittedRecords.from(at.log.view(), 0, 1)).containsExactly(201L);
        assertThat(at.log.view().abortedBetween(0, 1))
                .extracting(AbortedTransaction::producerId)
                .containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void readersSeeOnlyCommittedRecords(long pinned) throws IOException {
        long seed = Long.getLong("seed", pinned);
        var random = new Random(seed);
        var at = new LogFixture(directory.resolve("orders-" + seed));
        at.config =
                LogConfig.DEFAULT.toBuilder().segmentBytes(1_500).indexIntervalBytes(300).build();
        at.open();
        for (int step = 0; step < STEPS; step++) {
            String what = step(at, random);
            at.log.replicatedUpTo(Long.MAX_VALUE);
            LogView view = at.log.view();
            long from = view.endOffset() == 0 ? 0 : random.nextLong(view.endOffset());
            assertThat(CommittedRecords.from(view, from, 1 + random.nextInt(1_000)))
                    .as("-Dseed=%d, step %d after %s, from offset %d", seed, step, what, from)
                    .isEqualTo(committedFrom(from));
        }
    }

    private String step(LogFixture at, Random random) throws IOException {
        int dice = random.nextInt(100);
        if (dice < 45) {
            write(at, random.nextInt(PRODUCERS), 1 + random.nextInt(3));
            return "a batch";
        } else if (dice < 85) {
            end(at, random.nextInt(PRODUCERS), random.nextBoolean());
            return "a marker";
        } else if (dice < 91) {
            at.sync();
            return "a sync";
        } else if (dice < 94) {
            cut(at, at.recoveryPoint + random.nextLong(1 + endOffset() - at.recoveryPoint));
            return "a cut";
        } else if (dice < 96) {
            at.log.close();
            at.recoveryPoint = endOffset();
            at.open(true);
            return "a clean stop";
        }
        at.log.closeFiles();
        spoilNewestIndex(at, random);
        at.open();
        return "a crash";
    }

    private long endOffset() {
        return written.isEmpty() ? 0 : written.getLast().lastOffset() + 1;
    }

    private void write(LogFixture at, long producer, int records) {
        int sequence = producer == 0 ? 0 : sequences.getOrDefault(producer, 0);
        var appended =
                (Appended)
                        (producer == 0
                                ? at.append(batch(records))
                                : at.appendConfirmed(
                                        transactional(producer, 0, sequence, records)));
        sequences.put(producer, sequence + records);
        written.add(
                new Written(
                        appended.firstOffset(),
                        appended.lastOffset(),
                        producer == 0 ? -1 : producer,
                        null));
    }

    private void end(LogFixture at, long producer, boolean isCommit) {
        var appended = (Appended) at.mark(producer, 0, new TransactionMarker(isCommit, 0));
        written.add(new Written(appended.firstOffset(), appended.lastOffset(), producer, isCommit));
    }

    private void cut(LogFixture at, long offset) throws IOException {
        at.log.truncateTo(offset, NOW_MS);
        written.removeIf(each -> each.lastOffset() >= offset);
        assertThat(at.log.view().endOffset()).isEqualTo(endOffset());
        sequences.clear();
        for (ActiveProducer known : at.log.activeProducers()) {
            sequences.put(known.producerId(), known.lastSequence() + 1);
        }
    }

    /** No part of an index is guaranteed to be on disk until its segment is closed and synced. */
    private static void spoilNewestIndex(LogFixture at, Random random) throws IOException {
        try (var names = Files.list(at.directory)) {
            Path newest =
                    names.filter(name -> name.toString().endsWith(".log"))
                            .sorted()
                            .toList()
                            .getLast();
            Path index = Path.of(newest.toString().replace(".log", ".txnindex"));
            if (Files.exists(index)) {
                byte[] spoilt = new byte[random.nextInt(200)];
                random.nextBytes(spoilt);
                Files.write(index, spoilt);
            }
        }
    }

    /** Computed by scanning all written batches. */
    private List<Long> committedFrom(long offset) {
        List<Long> shown = new ArrayList<>();
        Map<Long, List<Written>> open = new HashMap<>();
        for (Written each : written) {
            if (each.producerId() < 0) {
                shown.add(each.baseOffset());
            } else if (each.outcome() == null) {
                open.computeIfAbsent(each.producerId(), _ -> new ArrayList<>()).add(each);
            } else {
                List<Written> ended = open.remove(each.producerId());
                if (ended != null && each.outcome()) {
                    ended.forEach(one -> shown.add(one.baseOffset()));
                }
            }
        }
        long firstOpen =
                open.values().stream()
                        .mapToLong(each -> each.getFirst().baseOffset())
                        .min()
                        .orElse(Long.MAX_VALUE);
        Map<Long, Long> lastOffsets = new HashMap<>();
        written.forEach(each -> lastOffsets.put(each.baseOffset(), each.lastOffset()));
        return shown.stream()
                .filter(base ->
                        lastOffsets.get(base) >= offset && lastOffsets.get(base) < firstOpen)
                .sorted()
                .toList();
    }
}

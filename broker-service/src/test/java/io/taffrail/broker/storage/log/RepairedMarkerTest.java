package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static io.taffrail.broker.storage.log.LogFixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.TierSettings;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repair replaces the batches between the damage and the log start offset with a gap. */
class RepairedMarkerTest {

    @TempDir Path directory;
    private LogFixture at;
    private PartitionLog log;

    @Test
    void aTruncationDoesNotReopenATransactionWhoseMarkerWasReplaced() throws IOException {
        beginATransaction(null);
        commitAndAppend();
        deleteAndRepair();

        truncateTo(3);

        assertThat(log.view().firstOpenTransactionOffset()).isNegative();
    }

    @Test
    void aRestartDoesNotReopenItEither() throws IOException {
        beginATransaction(null);
        commitAndAppend();
        deleteAndRepair();
        truncateTo(3);
        at.sync();
        log.close();

        at.logStartOffset = 2;
        log = at.open(false);
        log.replicatedUpTo(3);

        assertThat(log.view().firstOpenTransactionOffset()).isNegative();
    }

    @Test
    void aTransactionWithARecordAfterTheGapStaysOpen() throws IOException {
        beginATransaction(null);
        at.append(batch(1));
        at.appendConfirmed(transactional(7, 0, 1, 1));
        at.append(batch(1));
        log.replicatedUpTo(3);
        deleteAndRepair();

        truncateTo(3);

        assertThat(log.view().firstOpenTransactionOffset()).isBetween(0L, 2L);
    }

    @Test
    void nothingIsReplacedBeforeTheStartIsDurable() throws IOException {
        beginATransaction(null);
        commitAndAppend();
        RewritePlan plan = plan();
        log.deleteRecordsBefore(2);
        List<SegmentRewrite> copy = copy(plan);

        assertThat(log.compactions().swapIn(plan, copy, NOW_MS)).isFalse();
        copy.getFirst().drop();
        at.sync();
        assertThat(log.compactions().swapIn(plan, copy(plan), NOW_MS)).isTrue();
    }

    @Test
    void theRebuiltStartSnapshotOfATieredLogDoesNotReopenIt() throws IOException {
        beginATransaction(new TierSettings(false, -1, -1, 0, 0));
        commitAndAppend();
        deleteAndRepair();
        at.append(batch(1));
        at.append(batch(1));
        log.replicatedUpTo(5);
        Files.delete(LogFiles.path(at.directory, 4, LogFiles.SNAPSHOT));
        log.deleteRecordsBefore(4);
        at.sync();
        log.maintain(5, Long.MAX_VALUE, NOW_MS);
        at.sync();
        assertThat(log.view().segmentCount()).isOne();

        truncateTo(5);

        assertThat(log.view().firstOpenTransactionOffset()).isNegative();
    }

    private void beginATransaction(TierSettings tier) throws IOException {
        at = new LogFixture(directory.resolve("orders-0"));
        at.config = LogConfig.DEFAULT.toBuilder().tier(tier).build();
        log = at.open();
        at.appendConfirmed(transactional(7, 0, 0, 1));
    }

    /** The marker is at offset 1, and plain records are at 2 and 3. */
    private void commitAndAppend() {
        at.mark(7, 0, new TransactionMarker(true, 0));
        at.append(batch(1));
        at.append(batch(1));
        log.replicatedUpTo(3);
    }

    private void deleteAndRepair() throws IOException {
        log.deleteRecordsBefore(2);
        RewritePlan plan = plan();
        assertThat(log.compactions().swapIn(plan, copy(plan), NOW_MS)).isTrue();
        at.sync();
    }

    /** Plans the repair of a segment that ends at offset 1, and closes that segment. */
    private RewritePlan plan() throws IOException {
        var damage = new Inspection(0, 1 << 20, 1, Inspection.Finding.DAMAGE);
        RewritePlan plan = log.compactions().planRewrite(damage, true);
        assertThat(plan.search(1_000)).isTrue();
        log.compactions().toRewrite(plan);
        at.sync();
        return plan;
    }

    private List<SegmentRewrite> copy(RewritePlan plan) throws IOException {
        Compactions compactions = log.compactions();
        SegmentRewrite rewrite = compactions.rewrite(compactions.toRewrite(plan).getFirst());
        assertThat(rewrite.copyOwn(1 << 20)).isFalse();
        rewrite.add(KeyedLogs.fetch(log, rewrite.nextOffset()));
        assertThat(rewrite.isComplete()).isTrue();
        rewrite.finish();
        return List.of(rewrite);
    }

    private void truncateTo(long offset) throws IOException {
        log.truncateTo(offset, NOW_MS);
        log.replicatedUpTo(offset);
    }
}

package io.taffrail.broker.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The route of large tails, on a model of a disk that is stepped in milliseconds. */
class WriteOnceTest {
    private static final long MS = 1_000_000;

    private final WriteOnce rule = new WriteOnce(0);
    private long nowNs;
    private boolean isOnce;

    /** Returns the share of the time in which tails skipped the journal. */
    private double run(int seconds, int journalKbPerMs, double busyShare, int inPlaceKbPerMs) {
        int onceMs = 0;
        for (int ms = 0; ms < seconds * 1000; ms++) {
            nowNs += MS;
            if (!isOnce) {
                rule.onPieceSynced(nowNs - (long) (busyShare * MS), nowNs);
            }
            isOnce = rule.onLargeTail(1000 * (isOnce ? inPlaceKbPerMs : journalKbPerMs), nowNs);
            onceMs += isOnce ? 1 : 0;
        }
        return onceMs / (seconds * 1000.0);
    }

    @Test
    void aDiskWithTimeToSpareKeepsTheJournal() {
        assertThat(run(100, 250, 0.6, 400)).isZero();
    }

    @Test
    void aDiskWhoseBandwidthIsTheLimitWritesOnce() {
        assertThat(run(100, 50, 1, 95)).isGreaterThan(0.98);
    }

    @Test
    void aBusyDiskOnWhichSyncsInPlaceAreSlowerRarelyTriesThem() {
        assertThat(run(100, 250, 1, 150)).isLessThan(0.06);
    }

    @Test
    void theJournalReturnsWhenTheLoadFalls() {
        run(10, 50, 1, 95);

        assertThat(run(10, 20, 0.4, 20)).isLessThan(0.06);
    }

    @Test
    void theJournalReturnsAfterADiskHasStalled() {
        run(1, 1, 1, 30);
        run(30, 30, 0.1, 30);

        assertThat(run(100, 30, 0.1, 30)).isZero();
    }
}

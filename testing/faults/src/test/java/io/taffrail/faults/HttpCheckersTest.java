package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.faults.CheckResult.Finding;
import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.TableChecker.Lookup;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checkers of keyed writes, transactions and table updates detect planted violations. */
class HttpCheckersTest {

    private final ClientHistory history = new ClientHistory();
    private final List<Lookup> lookups = new ArrayList<>();

    @Test
    void aCorrectHistoryIsClean() {
        told(HttpLoad.ONCE, Outcome.OK, 0, 0);
        told(HttpLoad.ONCE, Outcome.OK, 0, 0);
        stored(HttpLoad.ONCE, 0, 0);
        told(HttpLoad.TRANSACTION, Outcome.UNKNOWN, -1, -1);
        for (int partition = 0; partition < AtomicChecker.PARTITIONS; partition++) {
            stored(HttpLoad.TRANSACTION, partition, 2);
        }
        updated("a", -1, 4, 0);
        lookups.add(new Lookup("k", 0, -1, "b:0"));
        told("b", Outcome.FAILED, -1, -1);
        updated("c", 4, 5, 20);

        assertThat(violations()).isEmpty();
    }

    @Test
    void aKeyedRecordInTwoPartitionsIsDuplicated() {
        told(HttpLoad.ONCE, Outcome.OK, 1, 0);
        stored(HttpLoad.ONCE, 0, 0);
        stored(HttpLoad.ONCE, 1, 0);

        assertThat(violations()).containsExactly(Violation.DUPLICATED);
    }

    @Test
    void aRetryWithAnotherOffsetIsInconsistent() {
        told(HttpLoad.ONCE, Outcome.OK, 0, 0);
        told(HttpLoad.ONCE, Outcome.OK, 0, 2);
        stored(HttpLoad.ONCE, 0, 0);

        assertThat(violations()).containsExactly(Violation.INCONSISTENT);
    }

    @Test
    void anAcknowledgedRecordThatIsNotCommittedIsLost() {
        told(HttpLoad.TRANSACTION, Outcome.OK, 0, 0);

        assertThat(violations()).containsExactly(Violation.LOST);
    }

    @Test
    void aTransactionInSomePartitionsIsPartial() {
        told(HttpLoad.TRANSACTION, Outcome.UNKNOWN, -1, -1);
        stored(HttpLoad.TRANSACTION, 0, 0);

        assertThat(violations()).containsExactly(Violation.PARTIAL);
    }

    @Test
    void aRejectedUpdateInTheLogIsInconsistent() {
        told("a", Outcome.FAILED, -1, -1);
        stored("a", 0, 0);

        assertThat(violations()).containsExactly(Violation.INCONSISTENT);
    }

    @Test
    void twoUpdatesOfTheSameRecordLoseOne() {
        updated("a", -1, 0, 0);
        updated("b", -1, 1, 0);

        assertThat(violations()).containsExactly(Violation.LOST_UPDATE);
    }

    @Test
    void aReadThatMissesAnAcknowledgedUpdateIsStale() {
        updated("a", -1, 0, 0);
        lookups.add(new Lookup("k", 20, -1, "b:0"));

        assertThat(violations()).containsExactly(Violation.STALE);
    }

    private void updated(String client, long readOffset, long offset, long readNs) {
        lookups.add(new Lookup("k", readNs, readOffset, client + ":0"));
        history.begin(client, 0);
        history.add(
                new WriteOperation(client, 0, 0, readNs, readNs + 10, Outcome.OK, offset, false));
        stored(client, 0, offset);
    }

    private void told(String client, Outcome outcome, int partition, long offset) {
        history.begin(client, 0);
        history.add(new WriteOperation(client, 0, partition, 0, 10, outcome, offset, false));
    }

    private void stored(String client, int partition, long offset) {
        history.add(new ReadRecord(ClientHistory.FINAL, partition, offset, client + ":0", 100));
    }

    private List<Violation> violations() {
        var result = new CheckResult();
        AtomicChecker.check(history, result);
        TableChecker.check(history, lookups, result);
        return result.findings().stream().map(Finding::violation).toList();
    }
}

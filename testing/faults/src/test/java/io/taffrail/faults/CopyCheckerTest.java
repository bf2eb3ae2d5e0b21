package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.faults.CheckResult.Finding;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class CopyCheckerTest {

    private static final ReadRecord FIRST = new ReadRecord("r", 0, 3, "k", "a", 0);
    private static final ReadRecord SECOND = new ReadRecord("r", 0, 5, "k", "b", 0);

    @Test
    void aMissingAnAdditionalAndAMovedRecordAreFound() {
        var moved = new ReadRecord("r", 0, 4, "k", "b", 0);

        assertThat(check(false, List.of(FIRST, SECOND), List.of(FIRST, SECOND))).isEmpty();
        assertThat(check(false, List.of(FIRST, SECOND), List.of(SECOND)))
                .containsExactly("offset 3 of t-0 is k=a at 0@3, but absent in the standby");
        assertThat(check(false, List.of(FIRST), List.of(FIRST, SECOND))).hasSize(1);
        assertThat(check(false, List.of(FIRST, SECOND), List.of(FIRST, moved))).hasSize(2);
    }

    @Test
    void recordsThatTheSourceHasDeletedAreLeftOut() {
        var starts = Map.of(new TopicPartition("t", 0), 5L);

        assertThat(CopyChecker.from(starts, "t", List.of(FIRST, SECOND))).containsExactly(SECOND);
    }

    @Test
    void aTableNeedsOnlyTheLastRecordOfEachKey() {
        assertThat(check(true, List.of(FIRST, SECOND), List.of(SECOND))).isEmpty();
        assertThat(check(true, List.of(FIRST, SECOND), List.of(FIRST))).hasSize(1);
    }

    @Test
    void everyOffsetOfTheSourceMustBeCopied() {
        var result = new CheckResult();
        CopyChecker.checkOffsets(
                Map.of("a", 1L, "b", 2L, "c", 3L), Map.of("a", 1L, "b", 9L, "d", 4L), 0, result);

        assertThat(result.findings())
                .extracting(Finding::what)
                .containsExactly(
                        "b is 2, but 9 in the standby", "c is 3, but absent in the standby");
    }

    private static List<String> check(
            boolean isCompacted, List<ReadRecord> committed, List<ReadRecord> copied) {
        var result = new CheckResult();
        CopyChecker.checkRecords("t", isCompacted, committed, copied, 0, result);
        return result.findings().stream().map(Finding::what).toList();
    }
}

package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduledWritesTest {

    @ParameterizedTest
    @CsvSource({
        "OK, 1,",
        "ABORTED, 0,",
        "UNKNOWN, 0,",
        "UNKNOWN, 1,",
        "OK, 0, LOST",
        "OK, 2, DUPLICATED",
        "ABORTED, 1, INCONSISTENT"
    })
    void aRecordIsDeliveredOnceUnlessItIsCancelled(
            Outcome outcome, int copies, @Nullable Violation expected) {
        var operation = new WriteOperation(ScheduledWrites.NAME, 0, -1, 0, 0, outcome, -1, false);
        var result = new CheckResult();

        ScheduledWrites.check(
                List.of(operation),
                Collections.nCopies(copies, new ReadRecord("r", 0, 0, operation.value(), 0)),
                result);

        assertThat(result.findings())
                .map(CheckResult.Finding::violation)
                .isEqualTo(Stream.ofNullable(expected).toList());
    }
}

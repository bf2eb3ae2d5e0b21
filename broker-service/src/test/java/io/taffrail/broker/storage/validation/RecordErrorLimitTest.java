package io.taffrail.broker.storage.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class RecordErrorLimitTest {

    @Test
    void beyondTheBudgetABatchKeepsOnlyItsErrorCode() {
        var budget = new RecordErrorLimit();
        var rejected =
                new Rejected(
                        new Rejection(ErrorCode.INVALID_TIMESTAMP, "too old"),
                        Collections.nCopies(200_000, new RecordFault(0, null)));

        assertThat(budget.limit(rejected)).isSameAs(rejected);
        Rejected next = budget.limit(rejected);

        assertThat(next.records()).isEmpty();
        assertThat(next.rejected().reason()).isEqualTo(ErrorCode.INVALID_TIMESTAMP);
    }
}

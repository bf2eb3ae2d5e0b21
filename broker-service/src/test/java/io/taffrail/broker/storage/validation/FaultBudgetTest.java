package io.taffrail.broker.storage.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendResult.Refused;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class FaultBudgetTest {

    @Test
    void beyondTheBudgetABatchKeepsOnlyItsErrorCode() {
        var budget = new FaultBudget();
        var refused =
                new Refused(
                        new Rejected(ErrorCode.INVALID_TIMESTAMP, "too old"),
                        Collections.nCopies(200_000, new RecordFault(0, null)));

        assertThat(budget.limit(refused)).isSameAs(refused);
        Refused next = budget.limit(refused);

        assertThat(next.records()).isEmpty();
        assertThat(next.rejected().reason()).isEqualTo(ErrorCode.INVALID_TIMESTAMP);
    }
}

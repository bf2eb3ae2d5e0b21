package io.taffrail.gateway.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ByteBudgetTest {

    private final ByteBudget budget = new ByteBudget(10);

    @Test
    void aRejectedRequestTakesNothing() {
        assertThat(budget.take(6)).isTrue();
        assertThat(budget.take(5)).isFalse();
        assertThat(budget.take(4)).isTrue();
        budget.release(6);
        assertThat(budget.takenBytes()).isEqualTo(4);
    }

    @Test
    void onlyTheSoleHolderMayExceedTheLimit() {
        assertThat(budget.takeOrExceedAlone(8, 0)).isTrue();
        assertThat(budget.takeOrExceedAlone(8, 0)).isFalse();
        assertThat(budget.takeOrExceedAlone(8, 8)).isTrue();
        assertThat(budget.takenBytes()).isEqualTo(16);
    }
}

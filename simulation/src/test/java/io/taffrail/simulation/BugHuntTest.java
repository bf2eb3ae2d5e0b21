package io.taffrail.simulation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.cluster.Violation;
import org.junit.jupiter.api.Test;

class BugHuntTest {

    /** Seed 3 depends on {@code isStored}, and seed 9 always fails. */
    record Store(long seed) {

        void run() {
            Violation.require(!name().isEmpty(), "no name");
            Violation.require(seed != 3 || isStored(), "a record was lost");
            Violation.require(seed != 9, "an unrelated fault");
        }

        String name() {
            return "orders";
        }

        boolean isStored() {
            return true;
        }
    }

    @Test
    void aViolationThatTheBugCausesCounts() {
        assertThatCode(() -> without("isStored").mustFind("loss", 10)).doesNotThrowAnyException();
    }

    @Test
    void aCrashDoesNotCount() {
        assertThatThrownBy(() -> without("name").mustFind("no name", 10))
                .hasMessageContaining("no checker reported a violation")
                .hasCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void aViolationThatAlsoOccursWithoutTheBugDoesNotCount() {
        assertThatThrownBy(() -> without("isStored").among(seed -> seed > 3).mustFind("loss", 10))
                .hasMessageContaining("seed 9 also fails without the bug");
    }

    @Test
    void aMethodThatDoesNotExistIsReported() {
        assertThatThrownBy(() -> without("renamed").mustFind("loss", 10))
                .hasMessageContaining("methods changed");
    }

    private static BugHunt without(String method) {
        return BugHunt.in(
                Store.class,
                new MutantLoader("simulation.BugHuntTest$Store", method, Behaviour.NOTHING));
    }
}

package io.taffrail.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    private KnownSeeds known;

    @BeforeEach
    void knowNoSeeds(@TempDir Path directory) throws IOException {
        known =
                new KnownSeeds(
                        Files.createFile(directory.resolve("stored")),
                        directory.resolve("updated"));
    }

    @Test
    void aStoredSeedNeedsNoSearch() throws Exception {
        Files.writeString(known.stored(), "3 Store: loss\n");

        without("isStored").mustFind("loss", 0, known);

        assertThat(known.updated()).doesNotExist();
    }

    @Test
    void anOutdatedSeedIsReplacedByASearch() throws Exception {
        Files.writeString(known.stored(), "7 Store: another\n5 Store: loss\n");

        without("isStored").mustFind("loss", 10, known);

        assertThat(known.updated()).hasContent("7 Store: another\n3 Store: loss\n");
    }

    @Test
    void aViolationThatTheBugCausesCounts() {
        assertThatCode(() -> without("isStored").mustFind("loss", 10, known))
                .doesNotThrowAnyException();
    }

    @Test
    void aCrashDoesNotCount() {
        assertThatThrownBy(() -> without("name").mustFind("no name", 10, known))
                .hasMessageContaining("no checker reported a violation")
                .hasCauseInstanceOf(NullPointerException.class);
    }

    @Test
    void aViolationThatAlsoOccursWithoutTheBugDoesNotCount() {
        assertThatThrownBy(() ->
                        without("isStored").among(seed -> seed > 3).mustFind("loss", 10, known))
                .hasMessageContaining("seed 9 also fails without the bug");
    }

    @Test
    void aMethodThatDoesNotExistIsReported() {
        assertThatThrownBy(() -> without("renamed").mustFind("loss", 10, known))
                .hasMessageContaining("methods changed");
    }

    private static BugHunt without(String method) {
        return BugHunt.in(
                Store.class,
                new MutantLoader("simulation.BugHuntTest$Store", method, Behaviour.NOTHING));
    }
}

package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LifeTest {

    @Test
    void faultsUnderLoadAlternateWithQuietPeriodsAfterTheAging() {
        List<Fault> schedule =
                Life.schedule(
                        4,
                        named("kill-all", "hung-disk-leader"),
                        named(
                                "elections",
                                "hung-disk-leader",
                                "kill-leader",
                                "kill-all",
                                "replace-machine"));

        assertThat(schedule)
                .extracting(Fault::name)
                .containsExactly(
                        "aging",
                        "kill-all",
                        "a week with [elections, kill-leader, kill-all]",
                        "hung-disk-leader",
                        "a week with [replace-machine]");
        assertThat(schedule).filteredOn(Fault::needsNamespaces).containsExactly(schedule.getLast());
    }

    @Test
    void tooFewWeeksToShowGrowthAreRejected() {
        assertThatThrownBy(() -> Life.schedule(2, List.of(), List.of()))
                .hasMessageContainingAll("--life 2", "at least 4");
    }

    @Test
    void aLifeHasNoOperatorErrors() {
        assertThat(Fault.named("life"))
                .extracting(Fault::name)
                .contains("restart-each", "power-loss-both", "clock-back", "swap-addresses")
                .noneMatch(name -> name.matches("(wiped|old)-disk.*|flip.*|fill.*"));
    }

    private static List<Fault> named(String... names) {
        return Stream.of(names).flatMap(each -> Fault.named(each).stream()).toList();
    }
}

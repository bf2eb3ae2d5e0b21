package io.taffrail.gateway.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.runtime.Moment;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertStatesTest {

    private static final Alert FULL = disk("disk_almost_full");
    private static final Observation PRESENT = new Observation(List.of(FULL), _ -> true);
    private static final Observation ABSENT = new Observation(List.of(), _ -> true);
    private static final Observation UNKNOWN = new Observation(List.of(), _ -> false);

    private final AlertStates states = new AlertStates(30);

    private static Alert disk(String type) {
        return new Alert("disk/1/a", type, Alert.WARNING, null, "\"é\"", "effect", "advice");
    }

    @Test
    void stepsOfTheClockDoNotChangeTheDelay() {
        assertThat(states.observe(PRESENT, new Moment(5_000, 0))).isEmpty();
        assertThat(states.observe(PRESENT, new Moment(9_000, 10))).isEmpty();
        assertThat(states.observe(PRESENT, new Moment(1_000, 30)))
                .containsExactly(new AlertEvent(FULL, 5_000, null));
        assertThat(states.observe(ABSENT, new Moment(1_010, 40))).isEmpty();
        assertThat(states.observe(ABSENT, new Moment(500, 70)))
                .containsExactly(new AlertEvent(FULL, 5_000, 5_000L));
    }

    @Test
    void anAlertFiresAndResolvesOnceAfterTheDelay() {
        assertThat(states.observe(PRESENT, at(0))).isEmpty();
        assertThat(states.observe(ABSENT, at(20))).isEmpty();
        assertThat(states.observe(PRESENT, at(40))).isEmpty();
        assertThat(states.observe(PRESENT, at(70))).containsExactly(new AlertEvent(FULL, 40, null));
        assertThat(states.observe(ABSENT, at(80))).isEmpty();
        assertThat(states.observe(PRESENT, at(100))).isEmpty();
        assertThat(states.observe(ABSENT, at(120))).isEmpty();
        assertThat(states.observe(ABSENT, at(150))).containsExactly(new AlertEvent(FULL, 40, 120L));
        assertThat(states.observe(ABSENT, at(500))).isEmpty();
    }

    @Test
    void aResolutionByAnotherPublisherDoesNotShortenTheNextDelay() {
        states.replay(new AlertEvent(FULL, 0, null));
        assertThat(states.observe(ABSENT, at(10))).isEmpty();
        states.replay(new AlertEvent(FULL, 0, 10L));

        states.replay(new AlertEvent(FULL, 90, null));

        assertThat(states.observe(ABSENT, at(100))).isEmpty();
    }

    @Test
    void aLateReadOfTheFiringEventDoesNotRepeatTheResolution() {
        states.replay(new AlertEvent(FULL, 0, null));
        assertThat(states.observe(ABSENT, at(10))).isEmpty();
        assertThat(states.observe(ABSENT, at(40))).containsExactly(new AlertEvent(FULL, 0, 10L));

        states.replay(new AlertEvent(FULL, 0, null));

        assertThat(states.observe(ABSENT, at(50))).isEmpty();
    }

    @Test
    void anAlertResolvesWhileItsEarlierEventsAreReplayed() {
        var unsent = List.of(new AlertEvent(FULL, 0, 10L), new AlertEvent(FULL, 90, null));

        unsent.forEach(states::replay);
        assertThat(states.observe(ABSENT, at(100))).isEmpty();
        unsent.forEach(states::replay);

        assertThat(states.observe(ABSENT, at(130))).containsExactly(new AlertEvent(FULL, 90, 100L));
    }

    @Test
    void aSuccessorResolvesAnAlertOnlyAfterItHasCheckedTheSubject() {
        states.replay(AlertEvent.parse(new String(new AlertEvent(FULL, 5, null).toJson(), UTF_8)));
        assertThat(states.observe(ABSENT, at(100))).isEmpty();
        assertThat(states.observe(UNKNOWN, at(200))).isEmpty();
        assertThat(states.observe(ABSENT, at(300))).isEmpty();
        assertThat(states.observe(ABSENT, at(330))).containsExactly(new AlertEvent(FULL, 5, 300L));
    }

    @Test
    void anAlertFiresAgainWhenItsTypeChanges() {
        states.replay(new AlertEvent(FULL, 5, null));
        Alert failed = disk("disk_failed");
        assertThat(states.observe(new Observation(List.of(failed), _ -> true), at(10)))
                .containsExactly(new AlertEvent(failed, 5, null));
    }

    @Test
    void otherRecordsInTheTopicAreNotAlerts() {
        String withoutId =
                new String(new AlertEvent(FULL, 5, null).toJson(), UTF_8)
                        .replace("\"disk/1/a\"", "null");
        assertThat(List.of("", "test", "null", "[]", "{}", "{\"id\":1}", withoutId))
                .allSatisfy(text -> assertThat(AlertEvent.parse(text)).isNull());
    }

    @Test
    void thresholdsAreParsedStrictly() {
        var thresholds = LagThresholds.parse(List.of("a=b=1h30m", " * = 5s"));
        assertThat(List.of(thresholds.ms("a=b"), thresholds.ms("c")))
                .containsExactly(5_400_000L, 5_000L);
        assertThat(LagThresholds.parse(List.of("a=1s")).ms("b")).isNull();
        for (var entries : List.of(List.of("5m"), List.of("a=5"), List.of("a=1s", "a=2s"))) {
            assertThatThrownBy(() -> LagThresholds.parse(entries))
                    .hasMessageContainingAll("taffrail.alerts.lag", entries.getLast());
        }
    }

    private static Moment at(long ms) {
        return new Moment(ms, ms);
    }
}

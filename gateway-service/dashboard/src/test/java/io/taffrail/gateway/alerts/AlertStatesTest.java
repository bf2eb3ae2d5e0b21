package io.taffrail.gateway.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    void anAlertFiresAndResolvesOnceAfterTheDelay() {
        assertThat(states.observe(PRESENT, 0)).isEmpty();
        assertThat(states.observe(ABSENT, 20)).isEmpty();
        assertThat(states.observe(PRESENT, 40)).isEmpty();
        assertThat(states.observe(PRESENT, 70)).containsExactly(new AlertEvent(FULL, 40, null));
        assertThat(states.observe(ABSENT, 80)).isEmpty();
        assertThat(states.observe(PRESENT, 100)).isEmpty();
        assertThat(states.observe(ABSENT, 120)).isEmpty();
        assertThat(states.observe(ABSENT, 150)).containsExactly(new AlertEvent(FULL, 40, 120L));
        assertThat(states.observe(ABSENT, 500)).isEmpty();
    }

    @Test
    void aSuccessorResolvesAnAlertOnlyAfterItHasCheckedTheSubject() {
        states.replay(AlertEvent.parse(new String(new AlertEvent(FULL, 5, null).toJson(), UTF_8)));
        assertThat(states.observe(ABSENT, 100)).isEmpty();
        assertThat(states.observe(UNKNOWN, 200)).isEmpty();
        assertThat(states.observe(ABSENT, 300)).isEmpty();
        assertThat(states.observe(ABSENT, 330)).containsExactly(new AlertEvent(FULL, 5, 300L));
    }

    @Test
    void anAlertFiresAgainWhenItsTypeChanges() {
        states.replay(new AlertEvent(FULL, 5, null));
        Alert failed = disk("disk_failed");
        assertThat(states.observe(new Observation(List.of(failed), _ -> true), 10))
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
}

package io.taffrail.gateway.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.delivery.TargetHealth.State;
import io.taffrail.kernel.runtime.Retries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TargetPolicyTest {

    private static final long HOUR_MS = 3_600_000;
    private static final WebhookRecordId RECORD = new WebhookRecordId(2, 17);

    private TargetPolicy policy = new TargetPolicy();
    private Target target =
            new Target("k", "https://a/", List.of(), List.of(), Map.of(), 0, TargetHealth.GOOD);
    private long nowMs;

    /** Returns the delay, which then passes. */
    private long fail(int status, long retryAfterMs) {
        var attempt =
                new Attempt(
                        "id",
                        RECORD,
                        nowMs,
                        1,
                        AttemptOutcome.ofStatus(status),
                        status,
                        null,
                        "",
                        retryAfterMs);
        var verdict =
                policy.onFailure(
                        target,
                        RECORD,
                        new KeyPlace(2, 1),
                        attempt,
                        Retries.WEBHOOK_DEFAULTS,
                        nowMs);
        if (verdict.change() != null) {
            target = target.with(verdict.change().apply(target.health()));
        }
        nowMs += verdict.delayMs();
        return verdict.delayMs();
    }

    @Test
    void delaysGrowToAnHourAndTheTargetIsDisabledAfterFiveDays() {
        List<Long> delays = new ArrayList<>();
        List<State> states = new ArrayList<>();
        while (!target.health().isDisabled()) {
            delays.add(fail(400, 0));
            states.add(target.health().state());
        }
        delays.removeLast();

        assertThat(delays).isSorted().endsWith(HOUR_MS);
        assertThat(delays.getFirst()).isBetween(5_000L, 6_000L);
        assertThat(states).startsWith(State.ACTIVE, State.ACTIVE, State.FAILING);
        assertThat(nowMs).isBetween(120 * HOUR_MS, 122 * HOUR_MS);
    }

    @Test
    void aNewGatewayContinuesTheDelayButNeedsFailuresOfItsOwnToDisable() {
        List.of(1, 2, 3).forEach(_ -> fail(500, 0));
        nowMs += 30 * 24 * HOUR_MS;
        policy = new TargetPolicy();

        assertThat(fail(500, 0)).isEqualTo(HOUR_MS);
        assertThat(target.health().state()).isEqualTo(State.FAILING);
    }

    @Test
    void aRepairStartsTheDelaysAgain() {
        while (fail(500, 0) < HOUR_MS) {
            assertThat(target.health().isDisabled()).isFalse();
        }
        target = target.with(target.health().restarted());

        assertThat(fail(500, 0)).isBetween(5_000L, 6_000L);
    }

    @Test
    void retryAfterIsFollowedForAQuarterOfAnHourAndGoneDisables() {
        assertThat(fail(429, 60_000)).isEqualTo(60_000);
        assertThat(fail(429, 24 * HOUR_MS)).isEqualTo(HOUR_MS / 4);
        fail(410, 0);
        assertThat(target.health().state()).isEqualTo(State.DISABLED);
    }

    @Test
    void aRateLimitIsReachedButNotExceeded() {
        target =
                new Target(
                        "k", "https://a/", List.of(), List.of(), Map.of(), 30, TargetHealth.GOOD);
        int sent = 0;
        while (nowMs < 10_000) {
            long waitMs = policy.waitMs(target, nowMs);
            if (waitMs == 0) {
                policy.onStart(target, nowMs);
                sent++;
            }
            nowMs += waitMs + 3;
        }

        assertThat(sent).isBetween(295, 302);
    }
}

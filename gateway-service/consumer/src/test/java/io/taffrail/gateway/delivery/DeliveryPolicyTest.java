package io.taffrail.gateway.delivery;

import static io.taffrail.gateway.delivery.AttemptOutcome.DELIVERED;
import static io.taffrail.gateway.delivery.AttemptOutcome.FAILED;
import static io.taffrail.gateway.delivery.AttemptOutcome.OVERLOADED;
import static io.taffrail.gateway.delivery.AttemptOutcome.THROTTLED;
import static io.taffrail.gateway.delivery.AttemptOutcome.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.delivery.DeliveryPolicy.Retries;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveryPolicyTest {

    private static final int SEEDS = 100;
    private static final Retries RETRIES = new Retries(1_000, 60_000, 5);
    private static final List<AttemptOutcome> FAILURES =
            List.of(FAILED, OVERLOADED, THROTTLED, UNREACHABLE);

    private final DeliveryPolicy policy = new DeliveryPolicy(32);

    private static void forSeeds(Consumer<Random> check) {
        Long only = Long.getLong("seed");
        for (long seed = only == null ? 0 : only; seed <= (only == null ? SEEDS : only); seed++) {
            try {
                check.accept(new Random(seed * 0x9E3779B97F4A7C15L));
            } catch (AssertionError e) {
                throw new AssertionError("Repeat with -Dseed=" + seed, e);
            }
        }
    }

    private static <T> T any(Random random, List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    @Test
    void anOutageOfAnyKindSpendsNoAttemptsAndSendsFewRequests() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 5_000, 2 + random.nextInt(200));
            List<AttemptOutcome> kinds =
                    random.nextBoolean() ? FAILURES : List.of(any(random, FAILURES));
            long outageMs = 1_000 + random.nextInt(3_600_000);
            webhook.runFor(random.nextInt(500), _ -> DELIVERED);
            int before = webhook.requestTimes.size();

            webhook.runFor(outageMs, _ -> any(random, kinds));

            assertThat(webhook.policy.isProbing()).isTrue();
            assertThat((long) webhook.requestTimes.size() - before)
                    .isLessThan(outageMs / 2_000 + 2L * webhook.concurrency + 12);
            assertThat(webhook.checks).isLessThanOrEqualTo(outageMs / webhook.retries.ageLimitMs());
            webhook.runToEnd(_ -> DELIVERED);
            assertThat(webhook.attemptsSpent).isZero();
        });
    }

    @Test
    void badRecordsAreDeadLetteredAndNoOthers() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 1_000, 1_000);
            int runStart = random.nextInt(800);
            Set<Integer> bad =
                    IntStream.concat(
                                    random.ints(50, 0, 900),
                                    IntStream.range(runStart, runStart + random.nextInt(60)))
                            .boxed()
                            .collect(Collectors.toSet());

            webhook.runToEnd(record -> bad.contains(record) ? FAILED : DELIVERED);

            assertThat(webhook.deadLettered).isEqualTo(bad);
        });
    }

    @Test
    void aBadRecordThatBlocksAllOthersIsDeadLetteredEvenAfterAnOutage() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 1 + random.nextInt(5), 1);
            AttemptOutcome outage = any(random, List.of(OVERLOADED, THROTTLED, UNREACHABLE));
            webhook.runFor(random.nextInt(60_000), _ -> outage);
            assertThat(webhook.attemptsSpent).isZero();

            webhook.runToEnd(record -> record == 0 ? FAILED : DELIVERED);

            assertThat(webhook.deadLettered).containsExactly(0);
        });
    }

    @Test
    void consecutiveBadRecordsThatBlockEveryKeyAreDeadLettered() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 100, 1 + random.nextInt(5));
            int first = random.nextInt(10);
            var bad =
                    Set.copyOf(
                            IntStream.rangeClosed(first, first + random.nextInt(10))
                                    .boxed()
                                    .toList());
            AttemptOutcome failure = any(random, List.of(FAILED, OVERLOADED));

            webhook.runToEnd(record -> bad.contains(record) ? failure : DELIVERED);

            assertThat(webhook.deadLettered).isEqualTo(bad);
        });
    }

    @Test
    void anEndpointThatAcceptsOnlyChecksCostsOneRecordPerAgeLimit() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 100, 1 + random.nextInt(100));

            webhook.runFor(
                    5 * webhook.retries.ageLimitMs(),
                    record -> record == SimulatedWebhook.CHECK ? DELIVERED : OVERLOADED);

            assertThat(webhook.deadLettered).hasSizeLessThan(5);
        });
    }

    @Test
    void theAgeLimitIsTheSumOfTheRetryDelays() {
        assertThat(new Retries(5_000, 3_600_000, 10).ageLimitMs()).isEqualTo(2_555_000);
        assertThat(new Retries(5_000, 8_000, 4).ageLimitMs()).isEqualTo(21_000);
        assertThat(new Retries(0, 0, 2).ageLimitMs()).isEqualTo(5_000);
    }

    @Test
    void anOutageOfASingleKeyCostsAtMostOneRecord() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 100, 1);

            webhook.runFor(24 * 3_600_000, _ -> FAILED);

            assertThat(webhook.deadLettered).hasSizeLessThanOrEqualTo(1);
        });
    }

    @Test
    void everyRecordIsFinishedAfterAnySchedule() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 2_000, 1 + random.nextInt(100));
            for (int phase = 0; phase < 20; phase++) {
                double failing = any(random, List.of(0.0, 0.1, 0.5, 1.0));
                webhook.runFor(
                        random.nextInt(3_000),
                        _ ->
                                random.nextDouble() < failing
                                        ? any(random, List.of(AttemptOutcome.values()))
                                        : DELIVERED);
            }

            webhook.runToEnd(_ -> DELIVERED);
        });
    }

    @Test
    void moreBadRecordsThanAreRememberedStillSpendAttempts() {
        var webhook = new SimulatedWebhook(new Random(1), 20_000, 20_000);

        webhook.runFor(3_600_000, record -> record % 4 == 0 ? FAILED : DELIVERED);

        assertThat(webhook.accepted).hasSize(15_000);
        assertThat(webhook.deadLettered).hasSizeGreaterThan(3_500);
    }

    private Settlement send(int offset, AttemptOutcome outcome, long retryAfterMs) {
        return policy.finish(
                policy.start(new WebhookRecordId(0, offset), 1), outcome, retryAfterMs, RETRIES, 0);
    }

    @Test
    void aRecordThatTimesOutSpendsAnAttemptOnlyAfterAnotherSuccess() {
        assertThat(send(0, OVERLOADED, 0)).isNotEqualTo(Settlement.RELEASE);
        send(1, DELIVERED, 0);

        assertThat(send(0, OVERLOADED, 0)).isEqualTo(Settlement.RELEASE);
        assertThat(send(0, OVERLOADED, 0)).isNotEqualTo(Settlement.RELEASE);
    }

    @Test
    void successesRaiseTheConcurrencyAndOverloadHalvesIt() {
        IntStream.range(0, 100).forEach(offset -> send(offset, DELIVERED, 0));
        send(100, OVERLOADED, 0);

        int started = 0;
        while (policy.mayStart(0)) {
            policy.start(new WebhookRecordId(1, started++), 1);
        }

        assertThat(started).isEqualTo(16);
    }

    @Test
    void retryAfterHoldsAllRequestsUpToALimit() {
        send(0, THROTTLED, Long.MAX_VALUE);

        assertThat(policy.mayStart(DeliveryPolicy.DELAY_MS_MAX - 1)).isFalse();
        assertThat(policy.wanted(0, DeliveryPolicy.DELAY_MS_MAX - 1)).isZero();
        assertThat(policy.wanted(0, DeliveryPolicy.DELAY_MS_MAX)).isOne();
    }

    @Test
    void onlyA2xxStatusDelivers() {
        assertThat(
                        IntStream.range(100, 600)
                                .filter(status -> AttemptOutcome.ofStatus(status) == DELIVERED))
                .isEqualTo(IntStream.range(200, 300).boxed().toList());
    }
}

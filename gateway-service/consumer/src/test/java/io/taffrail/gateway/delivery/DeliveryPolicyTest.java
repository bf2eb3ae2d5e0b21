package io.taffrail.gateway.delivery;

import static io.taffrail.gateway.delivery.SimulatedWebhook.NO_CONNECTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.wire.QueueCommand.Action;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DeliveryPolicyTest {

    private static final int SEEDS = 100;
    private static final long HOUR_MS = 3_600_000;
    private static final Retries RETRIES = new Retries(1_000, 60_000, 5);
    private static final List<Integer> UNAVAILABLE = List.of(429, 502, 503, 504, NO_CONNECTION);

    private static final List<Integer> FAILURES =
            List.of(401, 404, 429, 500, 502, 503, 504, NO_CONNECTION);

    /** Between records, for 0.1, 10 and 1,000 records per second. */
    private static final List<Integer> INTERVALS_MS = List.of(10_000, 100, 1);

    private final DeliveryPolicy policy = new DeliveryPolicy(32, SimulatedWebhook.TIMEOUT_MS);

    private static void forSeeds(Consumer<Random> check) {
        forSeeds(SEEDS, check);
    }

    private static void forRates(ObjIntConsumer<Random> check) {
        forSeeds(2, random -> INTERVALS_MS.forEach(intervalMs -> check.accept(random, intervalMs)));
    }

    private static void forSeeds(int lastSeed, Consumer<Random> check) {
        Long only = Long.getLong("seed");
        for (long seed = only == null ? 0 : only;
                seed <= (only == null ? lastSeed : only);
                seed++) {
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
    void anUnavailableEndpointSpendsNoAttemptsAndGetsFewRequests() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 5_000, 2 + random.nextInt(200));
            List<Integer> kinds =
                    random.nextBoolean() ? UNAVAILABLE : List.of(any(random, UNAVAILABLE));
            long outageMs = 1_000 + random.nextInt(3_600_000);
            webhook.runFor(random.nextInt(500), _ -> 204);
            int before = webhook.requestTimes.size();

            webhook.runFor(outageMs, _ -> any(random, kinds));

            assertThat(webhook.policy.isSlowed()).isTrue();
            assertThat((long) webhook.requestTimes.size() - before)
                    .isLessThan(outageMs / 2_000 + 2L * webhook.concurrency + 12);
            webhook.runToEnd(_ -> 204);
            assertThat(webhook.attemptsSpent).isZero();
        });
    }

    @Test
    void steadyTrafficDoesNotFloodAnUnavailableEndpoint() {
        forRates((random, intervalMs) -> {
            for (int status : List.of(429, 502)) {
                var webhook = SimulatedWebhook.steady(random, 30_000, intervalMs, 5);
                webhook.runFor(100L * intervalMs, _ -> 204);
                int before = webhook.requestTimes.size();

                webhook.runFor(20_000, _ -> status);
                assertThat(webhook.requestTimes.size() - before).isLessThan(30);
                webhook.runFor(3_600_000, _ -> status);
                assertThat(webhook.requestTimes.size() - before).isLessThan(1_830);
            }
        });
    }

    @Test
    void steadyInvalidRecordsNeitherAccumulateNorDelayGoodOnes() {
        forRates((random, intervalMs) -> {
            int records = intervalMs == 1 ? 100_000 : 20_000;
            var webhook =
                    SimulatedWebhook.steady(
                            random, records, intervalMs, Math.min(200, 2 * intervalMs));
            long[] lagMsMax = {0};

            webhook.runFor(
                    (long) records * intervalMs + 2_555_000 + 60_000,
                    record -> {
                        if (record % 10 == 5) {
                            return 400;
                        }
                        lagMsMax[0] =
                                Math.max(lagMsMax[0], webhook.nowMs - (long) record * intervalMs);
                        return 204;
                    });

            assertThat(webhook.unfinished()).as("unfinished at %d ms", intervalMs).isZero();
            assertThat(webhook.deadLettered.size()).isEqualTo(records / 10);
            assertThat(lagMsMax[0]).isLessThan(1_000);
        });
    }

    @Test
    void invalidRecordsDoNotHideAnOutage() {
        forRates((random, intervalMs) -> {
            for (int every : List.of(2, 10, 100)) {
                var webhook = SimulatedWebhook.steady(random, 20_000, intervalMs, 5);
                IntPredicate isBad = record -> record % every == 1;
                int status = any(random, UNAVAILABLE);
                int[] errors = {0};
                webhook.runFor(100L * intervalMs, record -> isBad.test(record) ? 400 : 204);

                webhook.runFor(
                        4 * 3_600_000,
                        record -> {
                            errors[0] += isBad.test(record) ? 0 : 1;
                            return isBad.test(record) ? 400 : status;
                        });

                assertThat(webhook.blamed).allMatch(isBad::test);
                assertThat(webhook.deadLettered).allMatch(isBad::test);
                assertThat(errors[0]).as("errors in 4 hours").isLessThan(2 * 4 * 3_600);
            }
        });
    }

    @Test
    void aSeriesOfInvalidRecordsKeepsItsRateAfterAnOutage() {
        forSeeds(
                10,
                random -> {
                    var webhook = SimulatedWebhook.steady(random, 10_100, 0, 50);
                    IntUnaryOperator endpoint = record -> record < 10_000 ? 422 : 204;
                    int status = any(random, FAILURES);
                    webhook.runFor(1_000, endpoint);
                    webhook.runFor(500, _ -> status);

                    webhook.runFor(2 * 10_100 * 50 / webhook.concurrency, endpoint);

                    assertThat(webhook.accepted).hasSize(100);
                });
    }

    @Test
    void aSlowReceiverThatWorksInParallelRegainsItsRateAfterAnOutage() {
        forSeeds(
                10,
                random -> {
                    for (int responseMs : List.of(70, 125, 7_000, 12_500)) {
                        var webhook = SimulatedWebhook.steady(random, 10_000, 0, responseMs);
                        int status = any(random, UNAVAILABLE);
                        webhook.runFor(random.nextInt(10 * responseMs), _ -> 204);
                        webhook.runFor(any(random, List.of(300, 30_000, 3_000_000)), _ -> status);
                        if (status == 502 || status == 504) {
                            // These can mean overload, so the concurrency first stays low for 100
                            // deliveries.
                            webhook.runFor(50L * responseMs, _ -> 204);
                        }
                        int before = webhook.accepted.size();

                        webhook.runFor(2_000 + 100L * responseMs, _ -> 204);

                        assertThat(webhook.accepted.size() - before)
                                .as("accepted at %d ms after %d", responseMs, status)
                                .isGreaterThan(75 * webhook.concurrency);
                    }
                });
    }

    /** From 1 to 10,000, with both ends and every order of magnitude. */
    private static int badCount(Random random) {
        return (int) Math.pow(10, Math.clamp(random.nextDouble(-0.5, 4.5), 0, 4));
    }

    /** When each tenth of the good records has been delivered. */
    private static long[] progress(
            SimulatedWebhook webhook, int good, IntPredicate isGood, int badStatus) {
        long[] timesMs = new long[10];
        int[] sent = {0};
        while (sent[0] < good) {
            webhook.runFor(
                    10_000,
                    record -> {
                        if (!isGood.test(record)) {
                            return badStatus;
                        }
                        timesMs[sent[0]++ * 10 / good] = webhook.nowMs + 50;
                        return 204;
                    });
        }
        return timesMs;
    }

    @Test
    void goodRecordsKeepHalfOfTheirRateBesideFailingOnes() {
        forSeeds(random -> {
            int bad = badCount(random);
            int good = 5_000;
            int records = bad + good;
            int start = random.nextInt(good / 2);
            int step = random.nextBoolean() ? 1 : (records - start) / bad;
            IntPredicate isGood =
                    record ->
                            record < start
                                    || (record - start) % step > 0
                                    || (record - start) / step >= bad;
            int status = any(random, List.of(400, 404, 422, 500));
            long seed = random.nextLong();

            var undisturbed = new SimulatedWebhook(new Random(seed), records, records);
            var webhook = new SimulatedWebhook(new Random(seed), records, records);
            undisturbed.responseMs = () -> 50;
            webhook.responseMs = () -> 50;
            long[] undisturbedMs = progress(undisturbed, good, isGood, 204);
            long[] actualMs = progress(webhook, good, isGood, status);

            for (int tenth = 0; tenth < 10; tenth++) {
                assertThat(actualMs[tenth])
                        .as("tenth %d beside %d bad records", tenth, bad)
                        .isLessThanOrEqualTo(2 * undisturbedMs[tenth]);
            }
            webhook.runToEnd(record -> isGood.test(record) ? 204 : status);
            assertThat(webhook.deadLettered).hasSize(bad).noneMatch(isGood::test);
        });
    }

    @Test
    void throttlingAndOutagesDeadLetterOnlyTheInvalidRecords() {
        forSeeds(random -> {
            int bad = badCount(random);
            var webhook = new SimulatedWebhook(random, bad + 700, 1 + random.nextInt(bad + 700));
            IntPredicate isBad = record -> record >= 100 && record < 100 + bad;
            int limitStatus = any(random, List.of(429, 503));
            int intervalMs = any(random, List.of(1, 100, 1_000));
            long[] nextMs = {0};
            IntUnaryOperator limited =
                    record -> {
                        if (webhook.nowMs < nextMs[0]) {
                            return limitStatus;
                        }
                        nextMs[0] = webhook.nowMs + intervalMs;
                        return isBad.test(record) ? 422 : 204;
                    };
            int outageStatus = any(random, UNAVAILABLE);

            webhook.runFor(random.nextInt(60_000), limited);
            webhook.runFor(random.nextLong(2 * HOUR_MS), _ -> outageStatus);
            webhook.runFor(120_000, limited);

            assertThat(webhook.deadLettered).allMatch(isBad::test);
        });
    }

    @Test
    void aReceiverThatHandlesOneRequestAtATimeGetsFewDuplicates() {
        forSeeds(random -> {
            int bad = badCount(random);
            int good = 1_000;
            var webhook = SimulatedWebhook.steady(random, bad + good, 0, 1);
            int serviceMs = any(random, List.of(20, 300, 500, 1_000, 2_000, 4_000, 8_000));
            long[] busyUntilMs = {0};
            // It also processes the requests that have timed out.
            webhook.responseMs =
                    () -> {
                        busyUntilMs[0] =
                                Math.max(busyUntilMs[0], webhook.nowMs)
                                        + serviceMs * random.nextLong(90, 111) / 100;
                        return busyUntilMs[0] - webhook.nowMs;
                    };
            int[] processed = {0};

            webhook.runToEnd(record -> {
                boolean isBad = record >= 100 && record < 100 + bad;
                processed[0] += isBad ? 0 : 1;
                return isBad ? 422 : 204;
            });

            assertThat(webhook.accepted.size()).as("accepted at %d ms", serviceMs).isEqualTo(good);
            assertThat(processed[0] - good)
                    .as("duplicates at %d ms", serviceMs)
                    .isLessThan(good / 10);
        });
    }

    @Test
    void fastResponsesDoNotOverloadAReceiverThatHandlesOneRequestAtATime() {
        forSeeds(random -> {
            int fastStatus = any(random, List.of(413, 204));
            var webhook = SimulatedWebhook.steady(random, 2_500, 0, 1_000);
            long[] busyUntilMs = {0};
            boolean[] isFast = {false};
            // Some get a response at once, and the receiver also processes those that time out.
            webhook.responseMs =
                    () -> {
                        if (isFast[0]) {
                            return 5;
                        }
                        busyUntilMs[0] = Math.max(busyUntilMs[0], webhook.nowMs) + 1_000;
                        return busyUntilMs[0] - webhook.nowMs;
                    };
            int[] processed = {0};
            webhook.runToEnd(record -> {
                isFast[0] = record % 5 == 0;
                processed[0] += isFast[0] ? 0 : 1;
                return isFast[0] ? fastStatus : 204;
            });

            assertThat(processed[0]).isBetween(2_000, 2_199);
        });
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void retriesOfInvalidRecordsLeaveHalfOfARateLimitToGoodOnes() {
        forSeeds(random -> {
            var webhook = SimulatedWebhook.steady(random, 30_000, 0, 50);
            long[] nextMs = {0};
            webhook.runFor(
                    1_800_000,
                    record -> {
                        if (webhook.nowMs < nextMs[0] - 1_000) {
                            return 429;
                        }
                        nextMs[0] = Math.max(nextMs[0], webhook.nowMs) + 100;
                        return record >= 100 && record < 1_100 ? 400 : 204;
                    });

            assertThat(webhook.accepted.size()).isGreaterThan(17_000 / 2);
        });
    }

    /** A rate limiter in front of an endpoint that rejects a series of records. */
    private static IntUnaryOperator limited(
            SimulatedWebhook webhook, int status, int intervalMs, int burst, int bad) {
        long[] nextMs = {0};
        return record -> {
            if (webhook.nowMs < nextMs[0] - (long) burst * intervalMs) {
                return status;
            }
            nextMs[0] = Math.max(nextMs[0], webhook.nowMs) + intervalMs;
            return record >= 100 && record < 100 + bad ? 400 : 204;
        };
    }

    @Test
    void retriesLeaveHalfOfWhatRemainsOfARateLimitAfter5000FirstAttempts() {
        forSeeds(
                10,
                random -> {
                    var webhook = SimulatedWebhook.steady(random, 30_000, 0, 50);

                    webhook.runFor(
                            1_800_000,
                            limited(webhook, any(random, List.of(429, 503)), 100, 10, 5_000));

                    assertThat(webhook.accepted.size()).isGreaterThan((18_000 - 5_000) / 2);
                });
    }

    /** First attempts use the rate limit whether or not their records are valid. */
    @Test
    @Tag("swarm")
    @Tag("simulations")
    void behindARateLimitGoodRecordsTakeAtMostTwiceAsLongAsIfAllWereValid() {
        forSeeds(
                30,
                random -> {
                    int status = any(random, List.of(429, 503));
                    int intervalMs = any(random, List.of(1, 10, 100, 1_000, 10_000));
                    // A retry can wait for 12 hours, in which retries get 4 hours of the rate
                    // limit.
                    int bad = Math.min(badCount(random), 4 * 3_600_000 / intervalMs);
                    int burst = any(random, List.of(0, 5, 100));
                    var valid = SimulatedWebhook.steady(random, bad + 10_000, 0, 50);
                    var mixed = SimulatedWebhook.steady(random, bad + 10_000, 0, 50);
                    IntUnaryOperator accepting = limited(valid, status, intervalMs, burst, 0);
                    IntUnaryOperator rejecting = limited(mixed, status, intervalMs, burst, bad);

                    for (int good = 1_000; good <= 5_000; good += 1_000) {
                        while (valid.accepted.size() < bad + good) {
                            valid.runFor(100L * intervalMs, accepting);
                        }
                        mixed.runFor(2 * valid.nowMs - mixed.nowMs, rejecting);

                        assertThat(mixed.accepted.size())
                                .as("beside %d at %d ms with a burst of %d", bad, intervalMs, burst)
                                .isGreaterThanOrEqualTo(good);
                    }
                });
    }

    @Test
    void anUnevenReceiverThatHandlesOneRequestAtATimeGetsFewDuplicates() {
        forSeeds(random -> {
            var webhook = SimulatedWebhook.steady(random, 2_000, 0, 1);
            int meanMs = any(random, List.of(100, 500, 1_000, 2_000, 4_000));
            long[] busyUntilMs = {0};
            webhook.responseMs =
                    () -> {
                        busyUntilMs[0] =
                                Math.max(busyUntilMs[0], webhook.nowMs)
                                        + Math.clamp(
                                                (long) (meanMs * random.nextExponential()),
                                                1,
                                                14_000);
                        return busyUntilMs[0] - webhook.nowMs;
                    };

            webhook.runToEnd(_ -> 204);

            assertThat(webhook.requestTimes.size())
                    .as("requests at %d ms", meanMs)
                    .isLessThan(2_200);
        });
    }

    @Test
    void oneFastResponseDoesNotHoldBackASlowReceiverThatWorksInParallel() {
        forSeeds(random -> {
            var webhook = SimulatedWebhook.steady(random, 10_000, 0, 12_500);
            webhook.responseMs = () -> webhook.requestTimes.size() <= 1 ? 100 : 12_500;
            webhook.runFor(3_600_000, _ -> 204);

            assertThat(webhook.accepted.size()).isGreaterThan(8_000);
        });
    }

    @Test
    void occasionalTimeoutsDoNotStopAReceiverThatWorksInParallel() {
        forSeeds(
                10,
                random -> {
                    var webhook = SimulatedWebhook.steady(random, 100_000, 0, 200);
                    webhook.responseMs =
                            () -> random.nextInt(100) < 3 ? SimulatedWebhook.TIMEOUT_MS + 1 : 200;
                    webhook.runFor(1_800_000, _ -> 204);

                    // One request at a time would deliver 2,700.
                    assertThat(webhook.accepted.size()).isGreaterThan(30_000);
                });
    }

    @Test
    void aSlowReceiverThatWorksInParallelGetsTheFullConcurrency() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 3_000, 3_000);
            long durationMs = 1_000 + random.nextInt(13_900);
            webhook.responseMs = () -> durationMs;
            webhook.runFor(60_000, _ -> 503);
            webhook.runToEnd(_ -> 204);

            assertThat(
                            webhook.requestTimes.reversed().stream()
                                    .skip(100)
                                    .limit(webhook.concurrency)
                                    .mapToLong(each -> each)
                                    .summaryStatistics())
                    .matches(times -> times.getMax() - times.getMin() <= durationMs);
        });
    }

    /** A backlog saturates the webhook, and 10,000 of its records fail, or 1,000 at 1%. */
    @ParameterizedTest
    @ValueSource(ints = {1, 10, 30, 50, 70, 90})
    void otherKeysKeepHalfOfTheirRateWhileAPercentageFails(int percent) {
        forSeeds(
                1,
                random -> {
                    int records = Math.min(100_000, 10_000 * 100 / percent);
                    int[] draws = random.ints(records, 0, 100).toArray();
                    IntPredicate isGood = record -> draws[record] >= percent;
                    int good = (int) IntStream.range(0, records).filter(isGood).count();
                    for (int responseMs : List.of(5, 50, 1_000)) {
                        long[] undisturbedMs =
                                progress(
                                        SimulatedWebhook.steady(random, records, 0, responseMs),
                                        good,
                                        isGood,
                                        204);
                        long[] actualMs =
                                progress(
                                        SimulatedWebhook.steady(random, records, 0, responseMs),
                                        good,
                                        isGood,
                                        500);

                        for (int tenth = 0; tenth < 10; tenth++) {

                            assertThat(actualMs[tenth])
                                    .as("tenth %d at %d ms", tenth, responseMs)
                                    .isLessThanOrEqualTo(2 * undisturbedMs[tenth]);
                        }
                    }
                });
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void theRetriesOfASeriesOfErrorsDoNotDelayOtherKeys() {
        forSeeds(
                5,
                random -> {
                    int bad = any(random, List.of(1_000, 10_000));
                    var webhook = SimulatedWebhook.steady(random, 110_000, 100, 200);
                    long[] lagMsMax = {0};
                    webhook.runFor(
                            26 * HOUR_MS,
                            record -> {
                                if (record >= 100 && record < 100 + bad) {
                                    return 500;
                                }
                                lagMsMax[0] = Math.max(lagMsMax[0], webhook.nowMs - record * 100L);
                                return 204;
                            });

                    assertThat(lagMsMax[0]).isLessThan(10_000);
                    assertThat(webhook.deadLettered.size()).isEqualTo(bad);
                    assertThat(webhook.accepted.size()).isGreaterThan(109_990 - bad);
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

            webhook.runToEnd(record -> bad.contains(record) ? 500 : 204);

            assertThat(webhook.deadLettered).isEqualTo(bad);
        });
    }

    @Test
    void aBadRecordThatBlocksAllOthersIsDeadLetteredEvenAfterAnOutage() {
        forSeeds(random -> {
            var webhook = new SimulatedWebhook(random, 1 + random.nextInt(5), 1);
            int outage = any(random, List.of(502, 429, NO_CONNECTION));
            webhook.runFor(random.nextInt(60_000), _ -> outage);
            assertThat(webhook.attemptsSpent).isZero();

            webhook.runToEnd(record -> record == 0 ? 500 : 204);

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
            int failure = any(random, List.of(404, 500));

            webhook.runToEnd(record -> bad.contains(record) ? failure : 204);

            assertThat(webhook.deadLettered).isEqualTo(bad);
        });
    }

    @Test
    void aLimitOfTheWebhookAlsoAppliesToServerErrors() {
        assertThat(new Retries(5_000, 3_600_000, 9).forWebhook().extendedAttemptsMax())
                .isEqualTo(9);
        assertThat(new Retries(5_000, 60_000, 10).forWebhook().extendedAttemptsMax()).isEqualTo(10);
    }

    @Test
    void aBadDeploymentOfADayNeedsNoRedrive() {
        var webhook = SimulatedWebhook.steady(new Random(1), 10_000, 100, 50);

        webhook.runFor(24 * HOUR_MS, _ -> 500);
        webhook.runFor(HOUR_MS + 60_000, _ -> 204);

        assertThat(webhook.accepted.size()).isEqualTo(10_000);
    }

    @ParameterizedTest
    @CsvSource({"500, 34, 1465", "404, 10, 42"})
    void aRecordIsDeadLetteredAfterItsLastAttempt(int status, int attempts, long minutes) {
        var webhook = SimulatedWebhook.steady(new Random(1), 1, 0, 50);

        webhook.runToEnd(_ -> status);

        assertThat(webhook.requestTimes).hasSize(attempts);
        assertThat(webhook.nowMs / 60_000).isEqualTo(minutes);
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
                                        ? any(
                                                random,
                                                List.of(
                                                        204,
                                                        410,
                                                        422,
                                                        429,
                                                        500,
                                                        502,
                                                        503,
                                                        NO_CONNECTION))
                                        : 204);
            }

            webhook.runToEnd(_ -> 204);
        });
    }

    private Settlement send(int status, long retryAfterMs) {
        return policy.finish(
                policy.start(1, 0), SimulatedWebhook.attempt(status, 1, retryAfterMs), RETRIES, 0);
    }

    @Test
    void theStatusAloneDecidesWhateverCameBefore() {
        var random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            send(any(random, List.of(204, 400, 500, 503, NO_CONNECTION)), 0);
            int status = random.nextInt(300, 600);
            boolean slows = status == 410 || UNAVAILABLE.contains(status);

            assertThat(send(status, 0).action())
                    .as("after %d", status)
                    .isEqualTo(slows ? Action.RETURN : Action.RELEASE);
            assertThat(policy.isSlowed()).as("slowed after %d", status).isEqualTo(slows);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {20, 15_000})
    void aRequestWithoutAResponseSpendsAnAttemptAndSlowsNoOtherKey(long durationMs) {
        var attempt =
                new Attempt(
                        "id",
                        null,
                        0,
                        durationMs * 1_000_000,
                        AttemptOutcome.OVERLOADED,
                        null,
                        "no response",
                        "",
                        0);

        assertThat(policy.finish(policy.start(1, 0), attempt, RETRIES, 0).action())
                .isEqualTo(Action.RELEASE);
        assertThat(policy.isSlowed()).isFalse();
    }

    @Test
    void anOutageDoesNotDelayTheRetriesOfLaterFailures() {
        send(NO_CONNECTION, 0);

        var settlement =
                policy.finish(
                        policy.start(1, 20_000),
                        SimulatedWebhook.attempt(500, 1, 0),
                        RETRIES,
                        20_000);

        assertThat(settlement).isEqualTo(Settlement.RELEASE);
    }

    @Test
    void successesRaiseTheConcurrencyAndOverloadHalvesIt() {
        IntStream.range(0, 100).forEach(_ -> send(204, 0));
        send(502, 0);

        int started = 0;
        while (policy.mayStart(policy.notBeforeMs())) {
            policy.start(1, 0);
            started++;
        }

        assertThat(started).isEqualTo(16);
    }

    @Test
    void retryAfterHoldsAllRequestsUpToALimit() {
        send(429, Long.MAX_VALUE);

        assertThat(policy.mayStart(DeliveryPolicy.DELAY_MS_MAX - 1)).isFalse();
        assertThat(policy.wanted(0, DeliveryPolicy.DELAY_MS_MAX - 1)).isZero();
        assertThat(policy.wanted(0, DeliveryPolicy.DELAY_MS_MAX)).isEqualTo(2);
    }

    @Test
    void onlyA2xxStatusDelivers() {
        assertThat(
                        IntStream.range(100, 600)
                                .filter(status ->
                                        AttemptOutcome.ofStatus(status)
                                                == AttemptOutcome.DELIVERED))
                .isEqualTo(IntStream.range(200, 300).boxed().toList());
    }
}

package io.taffrail.protocol.access;

import io.taffrail.kernel.access.QuotaKey;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.metrics.MeasurableStat;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.metrics.stats.Rate;
import org.apache.kafka.common.metrics.stats.TokenBucket;

/** The recent usage of the clients that share a quota, measured as in Kafka's brokers. */
abstract sealed class QuotaUsage {

    /** The window is ten full seconds plus the current one. */
    static final int FULL_SECONDS = 10;

    private long countedMs;

    private QuotaUsage(long nowMs) {
        this.countedMs = nowMs;
    }

    static QuotaUsage of(QuotaKey key, long nowMs) {
        return key == QuotaKey.CONTROLLER_MUTATION_RATE
                ? bucket(FULL_SECONDS + 1, nowMs)
                : new Average(nowMs);
    }

    static QuotaUsage bucket(int burstS, long nowMs) {
        return new Tokens(burstS, nowMs);
    }

    /**
     * @param limit per second
     * @return the throttle time in milliseconds
     */
    final synchronized long count(double amount, double limit, long nowMs) {
        countedMs = nowMs;
        double waitMs = record(amount, limit, nowMs);
        return waitMs <= 0 ? 0 : Math.clamp(Math.round(waitMs), 0, Integer.MAX_VALUE);
    }

    /** The amount that can be used before throttling starts; negative while throttled. */
    final synchronized double remaining(double limit, long nowMs) {
        return -record(0, limit, nowMs) * limit / 1_000;
    }

    final synchronized long idleMs(long nowMs) {
        return nowMs - countedMs;
    }

    abstract double record(double amount, double limit, long nowMs);

    private static double recorded(
            MeasurableStat stat, MetricConfig config, double amount, long nowMs) {
        if (amount != 0) {
            stat.record(config, amount, nowMs);
        }
        return stat.measure(config, nowMs);
    }

    private static MetricConfig windows() {
        return new MetricConfig().samples(FULL_SECONDS + 1).timeWindow(1, TimeUnit.SECONDS);
    }

    /** Throttles until the average rate falls to the limit. */
    private static final class Average extends QuotaUsage {

        private static final MetricConfig CONFIG = windows();

        private final Rate rate = new Rate();

        Average(long nowMs) {
            super(nowMs);
        }

        @Override
        double record(double amount, double limit, long nowMs) {
            double used = recorded(rate, CONFIG, amount, nowMs);
            return (used - limit) / limit * rate.windowSize(CONFIG, nowMs);
        }
    }

    /** A token bucket: allows a burst and throttles afterwards (KIP-599). */
    private static final class Tokens extends QuotaUsage {

        /**
         * A bucket starts to fill at time 0, so its time is shifted by this much to start it full.
         */
        private static final long FULL_MS = TimeUnit.HOURS.toMillis(1);

        private final TokenBucket bucket = new TokenBucket();
        private final long startMs;

        private final int burstS;

        Tokens(int burstS, long nowMs) {
            super(nowMs);
            this.burstS = burstS;
            this.startMs = nowMs - FULL_MS;
        }

        @Override
        double record(double amount, double limit, long nowMs) {
            MetricConfig config = windows().samples(burstS).quota(Quota.upperBound(limit));
            double left = recorded(bucket, config, amount, nowMs - startMs);
            return -left / limit * 1_000;
        }
    }
}

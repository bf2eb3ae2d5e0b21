package io.taffrail.protocol.access;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.QuotaLimit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks clients' quota usage on this node and computes their throttle times. Thread-safe.
 *
 * <p>Times are in milliseconds of a monotonic clock with an arbitrary origin.
 */
public final class ClientQuotas {

    /** A client's usage is discarded after this long without requests. */
    private static final long IDLE_MS = TimeUnit.HOURS.toMillis(1);

    private static final long CLEAN_MS = TimeUnit.MINUTES.toMillis(1);

    /** The maximum throttle time for the request and connection quotas, as in Kafka. */
    private static final long SHORT_THROTTLE_MS = 1_000;

    /** Beyond this many recent clients, additional ones share one quota. */
    private static final int USAGES_MAX = 20_000;

    private static final QuotaEntity OVERFLOW = new QuotaEntity(null, null, null);
    private static final long WINDOW_MS = TimeUnit.SECONDS.toMillis(QuotaUsage.FULL_SECONDS + 1);

    private final Supplier<AccessImage> quotas;
    private final Map<UsageKey, QuotaUsage> usages = new ConcurrentHashMap<>();
    private final AtomicLong cleanedMs = new AtomicLong();

    private record UsageKey(Object kind, Object sharers) {}

    /**
     * @param quotas supplies the current quotas
     */
    public ClientQuotas(Supplier<AccessImage> quotas) {
        this.quotas = quotas;
    }

    /** Whether any quota is configured. */
    public boolean areSet() {
        return !quotas.get().quotas().isEmpty();
    }

    /**
     * Records a client's usage.
     *
     * @param amount bytes; hundredths of a second for {@link QuotaKey#REQUEST_PERCENTAGE};
     *     partitions for {@link QuotaKey#CONTROLLER_MUTATION_RATE}, where a negative amount is a
     *     refund
     * @return the throttle time in milliseconds; 0 if the client is within its quota
     */
    public long count(String user, String clientId, QuotaKey key, double amount, long nowMs) {
        return count(quotas.get().limit(user, clientId, key), key, amount, nowMs);
    }

    /** The client's throttle time in milliseconds for its earlier usage. */
    public long throttleMs(String user, String clientId, QuotaKey key, long nowMs) {
        return count(user, clientId, key, 0, nowMs);
    }

    /**
     * Records a new connection, unless its address is over the connection rate quota.
     *
     * @return the throttle time of the address in milliseconds; 0 if the connection is accepted
     */
    public long countConnection(String address, long nowMs) {
        QuotaKey key = QuotaKey.CONNECTION_CREATION_RATE;
        QuotaLimit limit = quotas.get().limit(address, key);
        long throttleMs = count(limit, key, 1, nowMs);
        if (throttleMs > 0) {
            count(limit, key, -1, nowMs);
        }
        return throttleMs;
    }

    /** How many bytes the client may fetch without exceeding its quota; 0 while it is throttled. */
    int fetchBytesLeft(String user, String clientId, long nowMs) {
        QuotaKey key = QuotaKey.CONSUMER_BYTE_RATE;
        QuotaLimit limit = quotas.get().limit(user, clientId, key);
        if (limit == null) {
            return Integer.MAX_VALUE;
        }
        if (count(limit, key, 0, nowMs) > 0) {
            return 0;
        }
        return (int)
                Math.clamp(
                        usage(limit, key, nowMs).remaining(limit.value(), nowMs),
                        1,
                        Integer.MAX_VALUE);
    }

    /**
     * Records usage in a token bucket, for HTTP clients. They cannot be muted, so their debt must
     * not expire with a window.
     *
     * @param owner equal objects share the bucket
     * @return the owner's throttle time in milliseconds
     */
    public long spend(Object owner, double perS, int burstS, double amount, long nowMs) {
        return usage(new UsageKey(burstS, owner), () -> QuotaUsage.bucket(burstS, nowMs), nowMs)
                .count(amount, perS, nowMs);
    }

    private QuotaUsage usage(QuotaLimit limit, QuotaKey key, long nowMs) {
        return usage(new UsageKey(key, limit.sharers()), () -> QuotaUsage.of(key, nowMs), nowMs);
    }

    private QuotaUsage usage(UsageKey usageKey, Supplier<QuotaUsage> unused, long nowMs) {
        evictIdle(nowMs);
        boolean isFull = usages.size() >= USAGES_MAX && !usages.containsKey(usageKey);
        return usages.computeIfAbsent(
                isFull ? new UsageKey(usageKey.kind(), OVERFLOW) : usageKey, _ -> unused.get());
    }

    private long count(@Nullable QuotaLimit limit, QuotaKey key, double amount, long nowMs) {
        if (limit == null) {
            return 0;
        }
        long throttleMs = usage(limit, key, nowMs).count(amount, limit.value(), nowMs);
        return switch (key) {
            case REQUEST_PERCENTAGE, CONNECTION_CREATION_RATE ->
                    Math.min(throttleMs, SHORT_THROTTLE_MS);
            case PRODUCER_BYTE_RATE, CONSUMER_BYTE_RATE, CONTROLLER_MUTATION_RATE -> throttleMs;
        };
    }

    private void evictIdle(long nowMs) {
        long lastMs = cleanedMs.get();
        boolean isCrowded = usages.size() >= USAGES_MAX / 2;
        if (Math.abs(nowMs - lastMs) >= (isCrowded ? SHORT_THROTTLE_MS : CLEAN_MS)
                && cleanedMs.compareAndSet(lastMs, nowMs)) {
            usages.values().removeIf(use -> use.idleMs(nowMs) >= (isCrowded ? WINDOW_MS : IDLE_MS));
        }
    }

    /** The number of tracked clients, users and addresses. */
    int size() {
        return usages.size();
    }
}

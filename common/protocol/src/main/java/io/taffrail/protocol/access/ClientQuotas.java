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
    private static final long SHORT_WAIT_MS = 1_000;

    /** Beyond this many recent clients, additional ones share one quota. */
    private static final int USES_MAX = 20_000;

    private static final QuotaEntity OVERFLOW = new QuotaEntity(null, null, null);
    private static final long WINDOW_MS = TimeUnit.SECONDS.toMillis(QuotaUse.FULL_SECONDS + 1);

    private final Supplier<AccessImage> quotas;
    private final Map<Counted, QuotaUse> uses = new ConcurrentHashMap<>();
    private final AtomicLong cleanedMs = new AtomicLong();

    private record Counted(Object kind, Object sharers) {}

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
     * @param amount bytes; hundredths of a second for {@link QuotaKey#REQUEST_PERCENTAGE};
     * partitions for {@link QuotaKey#CONTROLLER_MUTATION_RATE}, where a negative amount is a refund
     * @return the throttle time in milliseconds; 0 if the client is within its quota
     */
    public long count(String user, String clientId, QuotaKey key, double amount, long nowMs) {
        return count(quotas.get().limit(user, clientId, key), key, amount, nowMs);
    }

    /** The client's throttle time in milliseconds for its earlier usage. */
    public long waitMs(String user, String clientId, QuotaKey key, long nowMs) {
        return count(user, clientId, key, 0, nowMs);
    }

    /**
     * Records a new connection, unless its address is over the connection rate quota.
     * @return the throttle time of the address in milliseconds; 0 if the connection is accepted
     */
    public long countConnection(String address, long nowMs) {
        QuotaKey key = QuotaKey.CONNECTION_CREATION_RATE;
        QuotaLimit limit = quotas.get().limit(address, key);
        long waitMs = count(limit, key, 1, nowMs);
        if (waitMs > 0) {
            count(limit, key, -1, nowMs);
        }
        return waitMs;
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
                Math.clamp(use(limit, key, nowMs).left(limit.value(), nowMs), 1, Integer.MAX_VALUE);
    }

    /**
     * Records usage in a token bucket, for HTTP clients. They cannot be muted, so their debt must
     * not expire with a window.
     * @param owner equal objects share the bucket
     * @return the owner's throttle time in milliseconds
     */
    public long spend(Object owner, double perS, int burstS, double amount, long nowMs) {
        return use(new Counted(burstS, owner), () -> QuotaUse.bucket(burstS, nowMs), nowMs)
                .count(amount, perS, nowMs);
    }

    private QuotaUse use(QuotaLimit limit, QuotaKey key, long nowMs) {
        return use(new Counted(key, limit.sharers()), () -> QuotaUse.of(key, nowMs), nowMs);
    }

    private QuotaUse use(Counted counted, Supplier<QuotaUse> unused, long nowMs) {
        forgetIdle(nowMs);
        boolean isFull = uses.size() >= USES_MAX && !uses.containsKey(counted);
        return uses.computeIfAbsent(
                isFull ? new Counted(counted.kind(), OVERFLOW) : counted, _ -> unused.get());
    }

    private long count(@Nullable QuotaLimit limit, QuotaKey key, double amount, long nowMs) {
        if (limit == null) {
            return 0;
        }
        long waitMs = use(limit, key, nowMs).count(amount, limit.value(), nowMs);
        return switch (key) {
            case REQUEST_PERCENTAGE, CONNECTION_CREATION_RATE -> Math.min(waitMs, SHORT_WAIT_MS);
            case PRODUCER_BYTE_RATE, CONSUMER_BYTE_RATE, CONTROLLER_MUTATION_RATE -> waitMs;
        };
    }

    private void forgetIdle(long nowMs) {
        long lastMs = cleanedMs.get();
        boolean isCrowded = uses.size() >= USES_MAX / 2;
        if (Math.abs(nowMs - lastMs) >= (isCrowded ? SHORT_WAIT_MS : CLEAN_MS)
                && cleanedMs.compareAndSet(lastMs, nowMs)) {
            uses.values().removeIf(use -> use.idleMs(nowMs) >= (isCrowded ? WINDOW_MS : IDLE_MS));
        }
    }

    /** The number of tracked clients, users and addresses. */
    int size() {
        return uses.size();
    }
}

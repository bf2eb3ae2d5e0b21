package io.taffrail.gateway.consume;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.consume.PullRejectedException.Reason;
import io.taffrail.gateway.memory.ByteBudget;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The pull consumers of this gateway. Idle consumers are removed after a timeout. */
public final class PullConsumers {

    private static final long CLOSE_MS = 2_000;

    private final GroupServices services;
    private final PullLimits limits;
    private final ConcurrentHashMap<Key, Instance> instances = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong rejectedCount = new AtomicLong();
    private final ByteBudget budget;

    private record Key(String group, String name) {}

    /** A consumer and the time of its last request. */
    private static final class Instance {
        final PullConsumer consumer;
        final AtomicInteger inUse = new AtomicInteger();
        volatile long usedNs;

        Instance(PullConsumer consumer, long nowNs) {
            this.consumer = consumer;
            this.usedNs = nowNs;
        }
    }

    /** A consumer that is not removed while a request uses it. */
    public interface Use extends AutoCloseable {
        PullConsumer consumer();

        @Override
        void close();
    }

    public PullConsumers(GroupServices services, PullLimits limits) {
        this.services = services;
        this.limits = limits;
        this.budget = new ByteBudget(limits.bytesMax());
    }

    public int count() {
        return count.get();
    }

    public int countMax() {
        return limits.instancesMax();
    }

    /** How many instances were rejected because the limit was reached. */
    public long rejectedCount() {
        return rejectedCount.get();
    }

    /** The memory used by polls in progress. */
    public long takenBytes() {
        return budget.takenBytes();
    }

    /**
     * @param owner the only user who may use it
     * @param name unique within the group, or null to generate one
     * @throws PullRejectedException if the name is taken or the instance limit is reached
     */
    public PullConsumer create(
            CallerAccess owner, String group, @Nullable String name, PullOptions options) {
        String given = name == null ? "rest-consumer-" + services.newMemberId() : name;
        if (count.incrementAndGet() > limits.instancesMax()) {
            count.decrementAndGet();
            rejectedCount.incrementAndGet();
            throw PullRejectedException.of(
                    Reason.TOO_MANY,
                    "this gateway has reached its limit of "
                            + limits.instancesMax()
                            + " consumer instances: delete some, increase its heap (TAFFRAIL_HEAP), or increase"
                            + " taffrail.gateway.consumers-max");
        }
        var consumer = new PullConsumer(services, owner, group, given, options, budget);
        var instance = new Instance(consumer, services.clock().nanoTime());
        if (instances.putIfAbsent(new Key(group, given), instance) != null) {
            count.decrementAndGet();
            throw exists(group, given);
        }
        return consumer;
    }

    /** The error for a name that is already in use, here or on another gateway. */
    public static PullRejectedException exists(String group, String name) {
        return PullRejectedException.of(
                Reason.EXISTS,
                "group "
                        + group
                        + " already has a consumer instance "
                        + name
                        + ": choose another name");
    }

    /** Whether this gateway has the consumer. */
    public boolean has(String group, String name) {
        return instances.containsKey(new Key(group, name));
    }

    /**
     * @throws PullRejectedException if it is not on this gateway, or belongs to another user
     */
    public Use use(CallerAccess caller, String group, String name) {
        Instance instance = instances.get(new Key(group, name));
        if (instance == null) {
            throw unknown(group, name);
        }
        instance.consumer.usedBy(caller);
        instance.inUse.incrementAndGet();
        return new Use() {
            @Override
            public PullConsumer consumer() {
                return instance.consumer;
            }

            @Override
            public void close() {
                instance.usedNs = services.clock().nanoTime();
                instance.inUse.decrementAndGet();
            }
        };
    }

    /**
     * Commits the processed offsets, and leaves the group.
     *
     * @throws PullRejectedException if it is not on this gateway, or belongs to another user
     */
    public void delete(CallerAccess caller, String group, String name) {
        use(caller, group, name).close();
        Instance instance = instances.remove(new Key(group, name));
        if (instance == null) {
            throw unknown(group, name);
        }
        count.decrementAndGet();
        instance.consumer.end(true).join();
    }

    private PullRejectedException unknown(String group, String name) {
        return PullRejectedException.of(
                Reason.UNKNOWN_INSTANCE,
                "group "
                        + group
                        + " has no consumer instance "
                        + name
                        + ": create one with POST /consumers/"
                        + group
                        + "; an instance expires after "
                        + limits.idleMs() / 1000
                        + " s without use");
    }

    /** Closes idle consumers. Called about once a second. */
    public void tick() {
        long nowNs = services.clock().nanoTime();
        instances.forEach((key, instance) -> {
            instance.consumer.leaveIfRevoked();
            boolean isIdle =
                    instance.inUse.get() == 0
                            && nowNs - instance.usedNs >= limits.idleMs() * 1_000_000;
            if (isIdle && instances.remove(key, instance)) {
                count.decrementAndGet();
                instance.consumer.end(false);
            }
        });
    }

    /** Leaves all groups. */
    public void close() {
        List<Instance> all = List.copyOf(instances.values());
        instances.clear();
        CompletableFuture.allOf(
                        all.stream()
                                .map(instance -> instance.consumer.end(false))
                                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, CLOSE_MS, TimeUnit.MILLISECONDS)
                .join();
    }
}

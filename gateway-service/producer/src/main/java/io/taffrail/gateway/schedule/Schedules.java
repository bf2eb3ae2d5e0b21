package io.taffrail.gateway.schedule;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.keys.KeyMemory;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The schedules that this gateway owns: those whose transactional id it coordinates. Thread-safe.
 * Without a schedule in the cluster, it has no thread, timer or request.
 */
public final class Schedules {

    private static final long MAINTENANCE_MS = 1_000;

    /** Counting overdue records can read a whole index. */
    private static final int ROUNDS_PER_STATUS = 2;

    private static final int ROUNDS_PER_RELOAD = 30;
    private static final int TURNS = 6;

    private final int nodeId;
    private final Supplier<SchedulePorts> portsOnDemand;
    private final KeyMemory memory;
    private volatile @Nullable SchedulePorts started;
    private volatile List<ScheduleStatus> statuses = List.of();

    /** Guarded by this, until the loop has started. */
    private MetadataImage skipped = MetadataImage.EMPTY;

    // Owned by the loop.
    private final Set<String> topics = new TreeSet<>();
    private final Map<String, Schedule> owned = new TreeMap<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private @Nullable Turns turns;
    private final ReadAhead ahead = new ReadAhead();
    private long rounds;

    /**
     * A part of a schedule: failed records first, and then the others by time.
     *
     * @param next where the following page starts, or null
     */
    public record Page(ScheduleStatus status, List<Loaded> records, @Nullable Entry next) {}

    /**
     * @param portsOnDemand called once, for the first schedule of the cluster
     * @param space the storage for the indexes of all schedules
     */
    public Schedules(int nodeId, Supplier<SchedulePorts> portsOnDemand, IndexSpace space) {
        this.nodeId = nodeId;
        this.portsOnDemand = portsOnDemand;
        this.memory = new KeyMemory(space);
    }

    /** The gateway that owns the topic's schedule, or {@link PartitionImage#NO_COORDINATOR}. */
    public static int owner(String topic, MetadataImage image) {
        PartitionImage state =
                CoordinatorPartitioner.partitionOfTransaction(
                        ScheduleTopics.transactionalId(topic), image);
        return state == null ? PartitionImage.NO_COORDINATOR : state.coordinator();
    }

    /** Applies a metadata change. */
    public synchronized void follow(MetadataImage next) {
        if (started == null) {
            boolean isNeeded =
                    next.topicsDifferingFrom(skipped).stream()
                            .anyMatch(name ->
                                    next.topic(name) instanceof TopicImage topic
                                            && ScheduleTopics.is(topic));
            skipped = isNeeded ? MetadataImage.EMPTY : next;
            if (!isNeeded) {
                return;
            }
            started = portsOnDemand.get();
            ports().loop().schedule(MAINTENANCE_MS, this::maintain);
        }
        ports().loop().execute(() -> apply(next));
    }

    private SchedulePorts ports() {
        return Objects.requireNonNull(started);
    }

    private void apply(MetadataImage next) {
        MetadataImage before = image;
        image = next;
        for (String name : next.topicsDifferingFrom(before)) {
            String topic = ScheduleTopics.targetOf(name);
            if (ScheduleTopics.find(next, topic) == null) {
                topics.remove(topic);
            } else {
                topics.add(topic);
            }
            if (owned.get(name) instanceof Schedule schedule && hasOtherRules(name, before, next)) {
                schedule.onTopicChanged();
            }
        }
        owned.entrySet()
                .removeIf(each -> {
                    boolean isLost =
                            next.topic(each.getValue().id()) == null
                                    || owner(each.getKey(), next) != nodeId;
                    if (isLost) {
                        each.getValue().close();
                    }
                    return isLost;
                });
        for (String topic : topics) {
            if (!owned.containsKey(topic) && owner(topic, next) == nodeId) {
                open(topic, new ScheduleFlags(ports(), topic));
            }
        }
        if (before.topic(CoordinatedTopics.TRANSACTION_STATE) == null) {
            createStateTopic();
        }
    }

    private static boolean hasOtherRules(String topic, MetadataImage before, MetadataImage next) {
        var resource = ConfigResource.topic(topic);
        return !before.configs(resource).equals(next.configs(resource))
                || partitionCount(topic, before) != partitionCount(topic, next);
    }

    private static int partitionCount(String topic, MetadataImage image) {
        return image.topic(topic) instanceof TopicImage found ? found.partitions().size() : 0;
    }

    private void open(String topic, ScheduleFlags flags) {
        if (turns == null) {
            turns = new Turns(ports().loop(), TURNS);
        }
        var schedule =
                new Schedule(
                        ports(),
                        Objects.requireNonNull(ScheduleTopics.find(image, topic)),
                        memory,
                        turns,
                        ahead,
                        flags);
        owned.put(topic, schedule);
        schedule.start();
    }

    /** No schedule has an owner until a first transaction has created this topic. */
    private void createStateTopic() {
        if (!topics.isEmpty() && image.topic(CoordinatedTopics.TRANSACTION_STATE) == null) {
            var _ =
                    ports().admin()
                            .createTopic(
                                    new ClusterAdmin.NewTopic(
                                            CoordinatedTopics.TRANSACTION_STATE,
                                            -1,
                                            (short) -1,
                                            Map.of(),
                                            Map.of()),
                                    false);
        }
    }

    private void maintain() {
        ports().loop().schedule(MAINTENANCE_MS, this::maintain);
        rounds++;
        ahead.expire(ports().clock().stopwatchMs());
        createStateTopic();
        List.copyOf(owned.keySet())
                .forEach(topic -> {
                    Schedule schedule = Objects.requireNonNull(owned.get(topic));
                    schedule.maintain();
                    if (schedule.isBroken() && rounds % ROUNDS_PER_RELOAD == 0) {
                        open(topic, schedule.flags());
                    }
                });
        if (rounds % ROUNDS_PER_STATUS == 0) {
            List<ScheduleStatus> now = new ArrayList<>();
            for (Schedule schedule : owned.values()) {
                now.add(schedule.status());
                schedule.flags().onStatus(now.getLast());
            }
            statuses = List.copyOf(now);
        }
    }

    /** The schedules that this gateway owned at most two seconds ago. */
    public List<ScheduleStatus> statuses() {
        return statuses;
    }

    /** The memory and files that the indexes use. */
    public long indexBytes() {
        return memory.takenBytes();
    }

    /**
     * The records after a position, including all that were acknowledged before this call.
     *
     * @param reservedBytes the memory that the caller has reserved for a large batch
     */
    public CompletableFuture<CallResult<Page>> list(
            String topic, Entry after, int limit, long reservedBytes) {
        return submit(
                topic, (schedule, result) -> schedule.list(after, limit, reservedBytes, result));
    }

    public CompletableFuture<CallResult<Optional<Loaded>>> find(
            String topic, byte[] id, long reservedBytes) {
        return submit(
                topic,
                (schedule, result) ->
                        schedule.find(KeyHash.of(ByteBuffer.wrap(id)), reservedBytes, result));
    }

    /** True if the record is cancelled, and false if it is not pending. It may be retried. */
    public CompletableFuture<CallResult<Boolean>> cancel(String topic, byte[] id) {
        return submit(
                topic,
                (schedule, result) -> schedule.cancel(KeyHash.of(ByteBuffer.wrap(id)), id, result));
    }

    /** Fails with NOT_COORDINATOR unless this gateway owns the schedule. */
    private <T> CompletableFuture<CallResult<T>> submit(
            String topic, BiConsumer<Schedule, CompletableFuture<CallResult<T>>> request) {
        var result = new CompletableFuture<CallResult<T>>();
        CallResult<T> notOwner =
                CallResult.failure(
                        ErrorCode.NOT_COORDINATOR,
                        "gateway %d does not own the schedule of topic %s yet, or no longer does: retry"
                                .formatted(nodeId, topic));
        SchedulePorts ports = started;
        if (ports == null) {
            result.complete(notOwner);
        } else if (!ports.loop()
                .offer(() -> {
                    if (owned.get(topic) instanceof Schedule schedule) {
                        request.accept(schedule, result);
                    } else {
                        result.complete(notOwner);
                    }
                })) {
            result.complete(
                    CallResult.failure(
                            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                            "the gateway has too many requests for schedules: retry in a second"));
        }
        return result;
    }
}

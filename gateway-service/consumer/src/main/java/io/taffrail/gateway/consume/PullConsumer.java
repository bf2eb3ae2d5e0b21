package io.taffrail.gateway.consume;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupCalls.Position;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.PullRejectedException.Reason;
import io.taffrail.gateway.memory.ByteBudget;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Sleeper;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A consumer whose client polls for records, as in the REST proxies. It reads as a member of its
 * group, or reads the partitions that its client assigns. Any thread may call it. Calls block, so
 * they belong on virtual threads.
 */
public final class PullConsumer {

    private static final long RETRY_MS = 10;

    /** How long a commit waits for its partitions to be assigned. */
    private static final long ASSIGNMENT_MS = 5_000;

    /** The member's own limits end these waits earlier. */
    private static final long GROUP_MS = 120_000;

    private final GroupServices services;
    private final String group;
    private final String name;
    private final PullOptions options;
    private final Semaphore wake = new Semaphore(0);
    private final PullPolls polls;
    private final FirstOffsets first;

    /** The source that left its group because its owner lost access. */
    private volatile @Nullable PullSource revoked;

    // Guarded by this.
    private CallerAccess caller;
    private volatile ReadPermission permission;
    private volatile @Nullable PullSource source;
    private boolean isSubscribed;
    private @Nullable TopicPattern pattern;
    private @Nullable MetadataImage matchedIn;

    private boolean isClosed;

    /**
     * @param owner its creator, who alone may use it
     */
    PullConsumer(
            GroupServices services,
            CallerAccess owner,
            String group,
            String name,
            PullOptions options,
            ByteBudget budget) {
        this.services = services;
        this.group = group;
        this.name = name;
        this.options = options;
        this.first =
                new FirstOffsets(
                        services.subscriptions(), options.reset().position(), options.isolation());
        this.caller = owner;
        this.permission = new ReadPermission(owner, List.of(), group);
        this.polls = new PullPolls(services, name, options, budget, this::source, wake);
    }

    public String group() {
        return group;
    }

    public String name() {
        return name;
    }

    public PullOptions options() {
        return options;
    }

    /**
     * Updates the caller for a new request, because the sender may have reauthenticated.
     *
     * @throws PullRejectedException if the sender is not the owner
     */
    synchronized void usedBy(CallerAccess sender) {
        Principal owner = caller.caller().principal();
        if (!owner.equals(sender.caller().principal())) {
            throw PullRejectedException.by(
                    new Rejection(
                            ErrorCode.GROUP_AUTHORIZATION_FAILED,
                            "consumer "
                                    + name
                                    + " of group "
                                    + group
                                    + " belongs to another user: create your own"));
        }
        caller = sender;
        permission = new ReadPermission(sender, permission.topics(), group);
    }

    /** Leaves the group until the owner polls with access again. Does not block. */
    void leaveIfRevoked() {
        PullSource now = source;
        if (now != null && now != revoked && now.isMember() && permission.isRevoked()) {
            revoked = now;
            var _ = now.end(false);
            wake.release();
        }
    }

    /** Checks that the owner may read these topics, and uses them for later permission checks. */
    private void require(List<String> topics) {
        var wanted = new ReadPermission(caller, topics, group);
        Rejection rejection = wanted.rejection();
        if (rejection != null) {
            throw PullRejectedException.by(rejection);
        }
        permission = wanted;
    }

    /** Subscribes to these topics as a member of the group, replacing the previous subscription. */
    public synchronized void subscribe(List<String> topics) {
        requireNotAssigned();
        require(topics);
        pattern = null;
        first.subscribe(added(topics));
        join(List.copyOf(topics));
    }

    /** Subscribes to all matching topics, including those created later, except internal topics. */
    public synchronized void subscribe(TopicPattern topicPattern) {
        requireNotAssigned();
        MetadataImage image = services.subscriptions().image();
        List<String> matching = matching(topicPattern, image);
        require(matching);
        // A topic that exists now is not new if it becomes readable later.
        first.countPartitions(Predicate.not(Set.copyOf(subscription())::contains));
        first.subscribe(added(matching));
        pattern = topicPattern;
        matchedIn = image;
        join(matching);
    }

    private List<String> added(List<String> topics) {
        return topics.stream().filter(Predicate.not(Set.copyOf(subscription())::contains)).toList();
    }

    private void requireNotAssigned() {
        requireAlive();
        if (source != null && !isSubscribed) {
            throw PullRejectedException.of(
                    Reason.STATE,
                    "consumer "
                            + name
                            + " has manual assignments and cannot also subscribe: DELETE its subscription first");
        }
    }

    /** Joins with the topics that match now, if they have changed. */
    private synchronized void follow() {
        TopicPattern wanted = pattern;
        MetadataImage image = services.subscriptions().image();
        if (wanted == null || image == matchedIn) {
            return;
        }
        List<String> matching = matching(wanted, image);
        matchedIn = image;
        require(matching);
        join(matching);
    }

    private List<String> matching(TopicPattern wanted, MetadataImage image) {
        Access access = caller.now();
        return image.topics().stream()
                .filter(topic -> !topic.internal())
                .map(TopicImage::name)
                .filter(topic -> access.allows(Operation.READ, ResourceKind.TOPIC, topic))
                .filter(wanted.newMatcher())
                .sorted()
                .toList();
    }

    private void join(List<String> topics) {
        PullSource before = source == revoked ? null : source;
        isSubscribed = true;
        if (before != null && !before.hasFailed() && before.topics().equals(topics)) {
            return;
        }
        if (before != null && !before.hasFailed() && before.isMember() && !topics.isEmpty()) {
            before.subscribe(topics);
            return;
        }
        if (before != null) {
            await(before.end(false));
        }
        source = newSource(topics);
    }

    /** Reads exactly these partitions, independently of the group's members. */
    public synchronized void assign(Set<TopicPartition> partitions) {
        requireAlive();
        if (isSubscribed) {
            throw PullRejectedException.of(
                    Reason.STATE,
                    "consumer "
                            + name
                            + " has a subscription and cannot also have manual assignments: DELETE the subscription first");
        }
        require(partitions.stream().map(TopicPartition::topic).distinct().toList());
        PullSource now = sourceOrNone();
        source = now;
        Set<TopicPartition> before = now.assignment();
        List<TopicPartition> added =
                partitions.stream().filter(Predicate.not(before::contains)).toList();
        Set<String> addedTopics = new HashSet<>(permission.topics());
        before.forEach(partition -> addedTopics.remove(partition.topic()));
        await(now.retain(partitions));
        first.countPartitions(addedTopics::contains);
        first.resolve(added);
        now.assign(added);
    }

    private PullSource newSource(List<String> topics) {
        return new PullSource(services, options, group, topics, first, wake);
    }

    /** Removes the subscription or the assignments. */
    public synchronized void unsubscribe() {
        requireAlive();
        if (source != null) {
            await(source.end(true));
        }
        source = null;
        isSubscribed = false;
        pattern = null;
    }

    /** The topics of the subscription; empty without one. */
    public synchronized List<String> subscription() {
        requireAlive();
        return source == null ? List.of() : source.topics();
    }

    /** The consumer's current assignment. */
    public synchronized Set<TopicPartition> assignment() {
        requireAlive();
        return source == null ? Set.of() : source.assignment();
    }

    private synchronized void requireAlive() {
        if (isClosed) {
            throw PullRejectedException.of(
                    Reason.UNKNOWN_INSTANCE, "consumer " + name + " of " + group + " was deleted");
        }
    }

    private PullSource source() {
        PullSource now = reading();
        PullRejectedException failure = now.failure();
        if (failure != null) {
            throw failure;
        }
        return now;
    }

    /** The current source of records, even if it cannot deliver any. */
    private synchronized PullSource reading() {
        requireAlive();
        follow();
        // A permission may have been revoked during a long poll.
        Rejection rejection = permission.rejection();
        if (rejection != null) {
            throw PullRejectedException.by(rejection);
        }
        if (source != null && source == revoked) {
            join(permission.topics());
        }
        PullSource now = source;
        if (now == null) {
            throw PullRejectedException.of(
                    Reason.STATE,
                    "consumer "
                            + name
                            + " has no subscription or assignments: POST one of them first");
        }
        return now;
    }

    /**
     * Returns the next records, and waits for the first of them.
     *
     * @param retry the requested batch number: the last number returns the same records again, and
     *     the following number returns the next ones; null always returns the next ones
     * @param isDisconnected whether the client has closed the request; the poll then takes no
     *     records
     */
    public PullBatch poll(
            long timeoutMs, long bytesMax, @Nullable Long retry, BooleanSupplier isDisconnected)
            throws InterruptedException {
        return polls.poll(timeoutMs, bytesMax, retry, isDisconnected);
    }

    /** The batch could not be written to the client, so it is not acknowledged. */
    public void unsent(PullBatch batch) {
        polls.unsent(batch);
    }

    /** The next offset of each partition after everything that was delivered. */
    public Map<TopicPartition, Long> delivered() {
        return reading().delivered();
    }

    /**
     * Commits the offsets of the next records to process.
     *
     * @param offsetMetadata the metadata that the client stores with an offset
     */
    public void commit(
            Map<TopicPartition, Long> nextOffsets, Map<TopicPartition, String> offsetMetadata)
            throws InterruptedException {
        awaitUntil(() -> !sourceOrNone().awaits(nextOffsets.keySet()), ASSIGNMENT_MS);
        var response = sourceOrNone().commit(nextOffsets, offsetMetadata);
        await(response);
        valueOrThrow(
                response.getNow(
                        CallResult.failure(
                                ErrorCode.REQUEST_TIMED_OUT,
                                "the commit of group " + group + " timed out")));
    }

    /** A consumer without partitions may still commit, as a client that is not a member. */
    private synchronized PullSource sourceOrNone() {
        requireAlive();
        PullSource now = source;
        return now == null ? newSource(List.of()) : now;
    }

    /** The group's committed offsets for these partitions. */
    public Map<TopicPartition, Position> committed(List<TopicPartition> partitions) {
        requireAlive();
        return valueOrThrow(services.calls().positions(group, partitions).join());
    }

    /**
     * Seeks to these offsets.
     *
     * @param waitMs how long to wait for a partition to be assigned
     */
    public void seek(Map<TopicPartition, Long> offsets, long waitMs) throws InterruptedException {
        if (!awaitUntil(() -> reading().assignment().containsAll(offsets.keySet()), waitMs)) {
            throw PullRejectedException.of(
                    Reason.STATE,
                    "not all of "
                            + offsets.keySet()
                            + " are assigned to consumer "
                            + name
                            + ", whose current assignment is "
                            + reading().assignment());
        }
        reading().seek(offsets);
    }

    private boolean awaitUntil(BooleanSupplier isReached, long waitMs) throws InterruptedException {
        long beginNs = services.clock().nanoTime();
        while (!isReached.getAsBoolean()) {
            if (services.clock().nanoTime() - beginNs >= waitMs * 1_000_000) {
                return false;
            }
            sleeper().sleep(RETRY_MS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return true;
    }

    private void await(CompletableFuture<?> result) {
        sleeper().await(result, GROUP_MS);
    }

    private Sleeper sleeper() {
        return services.subscriptions().fetches().reader().sleeper();
    }

    private static <T> T valueOrThrow(CallResult<T> response) {
        return switch (response) {
            case CallResult.Success<T> given -> given.value();
            case CallResult.Failure<T> rejected ->
                    throw PullRejectedException.by(rejected.rejected());
        };
    }

    /**
     * Closes the consumer permanently. Waiting polls are rejected.
     *
     * @param isRequested whether the client requested it
     */
    CompletableFuture<?> end(boolean isRequested) {
        PullSource last;
        synchronized (this) {
            isClosed = true;
            last = source;
            source = null;
        }
        wake.release();
        return last == null ? CompletableFuture.completedFuture(null) : last.end(isRequested);
    }
}

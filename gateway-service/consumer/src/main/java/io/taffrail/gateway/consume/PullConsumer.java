package io.taffrail.gateway.consume;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadRight;
import io.taffrail.gateway.consume.PullRefused.Reason;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.GroupCalls.Committed;
import io.taffrail.gateway.link.GroupCalls.Position;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A consumer whose client polls for records, as in the REST proxies. It reads as a member of its
 * group, or reads the partitions that its client assigns. Any thread may call it. Calls block, so
 * they belong on virtual threads.
 */
public final class PullConsumer {

    private static final long RETRY_NS = 100_000_000;

    /** The same bound on a commit that is refused for now, whatever a poll's own is. */
    private static final long COMMIT_NS = 5_000_000_000L;

    private final GroupServices services;
    private final String group;
    private final String name;
    private final PullOptions options;
    private final Semaphore wake = new Semaphore(0);
    private final PullPolls polls;

    // Guarded by this.
    private CallerAccess caller;
    private ReadRight right;
    private @Nullable PullSource source;
    private boolean isSubscribed;
    private @Nullable TopicPattern pattern;
    private @Nullable MetadataImage matchedIn;
    private boolean isOver;

    /**
     * @param owner who has made it, and alone may use it
     */
    PullConsumer(
            GroupServices services,
            CallerAccess owner,
            String group,
            String name,
            PullOptions options,
            PullBudget budget) {
        this.services = services;
        this.group = group;
        this.name = name;
        this.options = options;
        this.caller = owner;
        this.right = new ReadRight(owner, List.of(), group);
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
     * The next request is from there: its sender may have signed in anew.
     *
     * @throws PullRefused when it is not the owner
     */
    synchronized void usedBy(CallerAccess sender) {
        Principal owner = caller.caller().principal();
        if (!owner.equals(sender.caller().principal())) {
            throw PullRefused.by(
                    new Rejected(
                            Rejection.GROUP_AUTHORIZATION_FAILED,
                            "consumer "
                                    + name
                                    + " of group "
                                    + group
                                    + " was made by another user: make one of your own"));
        }
        caller = sender;
        right = new ReadRight(sender, right.topics(), group);
    }

    /** From now on it reads these, if its owner may. */
    private void require(List<String> topics) {
        var wanted = new ReadRight(caller, topics, group);
        Rejected objection = wanted.objection();
        if (objection != null) {
            throw PullRefused.by(objection);
        }
        right = wanted;
    }

    /** Subscribes to these topics as a member of the group, in place of those before. */
    public synchronized void subscribe(List<String> topics) {
        requireNotAssigned();
        require(topics);
        pattern = null;
        join(List.copyOf(topics));
    }

    /**
     * The same for all topics that match, also those that are created later; not for internal ones.
     */
    public synchronized void subscribe(TopicPattern topicPattern) {
        requireNotAssigned();
        TopicPattern before = pattern;
        pattern = topicPattern;
        matchedIn = null;
        try {
            follow();
        } catch (PullRefused e) {
            pattern = before;
            throw e;
        }
    }

    private void requireNotAssigned() {
        requireAlive();
        if (source != null && !isSubscribed) {
            throw PullRefused.of(
                    Reason.STATE,
                    "consumer "
                            + name
                            + " has assignments, which exclude a subscription: DELETE its"
                            + " subscription first");
        }
    }

    /** Joins with the topics that match now, if they have changed. */
    private synchronized void follow() {
        TopicPattern wanted = pattern;
        MetadataImage image = services.subscriptions().image();
        if (wanted == null || image == matchedIn) {
            return;
        }
        Access access = caller.now();
        List<String> matching =
                image.topics().stream()
                        .filter(topic -> !topic.internal())
                        .map(TopicImage::name)
                        .filter(topic -> access.allows(Operation.READ, ResourceKind.TOPIC, topic))
                        .filter(wanted.newMatcher())
                        .sorted()
                        .toList();
        matchedIn = image;
        require(matching);
        join(matching);
    }

    private void join(List<String> topics) {
        PullSource before = source;
        isSubscribed = true;
        if (before != null && before.failure() == null && before.topics().equals(topics)) {
            return;
        }
        if (before != null) {
            before.end(false).join();
        }
        source = PullSource.subscribed(services, options, group, topics, wake);
    }

    /** Reads exactly these partitions, independently of the group's members. */
    public synchronized void assign(Set<TopicPartition> partitions) {
        requireAlive();
        if (isSubscribed) {
            throw PullRefused.of(
                    Reason.STATE,
                    "consumer "
                            + name
                            + " has a subscription, which excludes assignments: DELETE it first");
        }
        require(partitions.stream().map(TopicPartition::topic).distinct().toList());
        if (source != null) {
            source.end(false).join();
        }
        source = PullSource.assigned(services, options, group, partitions, wake);
    }

    /** Reads nothing any more; gives up a subscription and assignments. */
    public synchronized void unsubscribe() {
        requireAlive();
        if (source != null) {
            source.end(true).join();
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

    /** What the consumer reads now. */
    public synchronized Set<TopicPartition> assignment() {
        requireAlive();
        return source == null ? Set.of() : source.positions().assigned();
    }

    private synchronized void requireAlive() {
        if (isOver) {
            throw PullRefused.of(
                    Reason.UNKNOWN_INSTANCE, "consumer " + name + " of " + group + " was deleted");
        }
    }

    private PullSource source() {
        PullSource now = reading();
        PullRefused failure = now.failure();
        if (failure != null) {
            throw failure;
        }
        return now;
    }

    /** The present source of records, even if it cannot deliver any. */
    private synchronized PullSource reading() {
        requireAlive();
        follow();
        // A right may have been withdrawn during a long poll.
        Rejected objection = right.objection();
        if (objection != null) {
            throw PullRefused.by(objection);
        }
        PullSource now = source;
        if (now == null) {
            throw PullRefused.of(
                    Reason.STATE,
                    "consumer "
                            + name
                            + " reads nothing yet: POST its subscription or its assignments");
        }
        return now;
    }

    /**
     * The next records; waits for the first of them.
     *
     * @param retry the number that this batch is to have: the last one's gives the same records
     *     again, the one after it the next; null for the next in any case
     */
    public PullBatch poll(long timeoutMs, long bytesMax, @Nullable Long retry)
            throws InterruptedException {
        return polls.poll(timeoutMs, bytesMax, retry);
    }

    /** The next offset of each partition after everything that was delivered. */
    public Map<TopicPartition, Long> delivered() {
        return reading().positions().delivered();
    }

    /**
     * Commits the offsets of the next records to process.
     *
     * @param notes the metadata that the client stores with an offset
     */
    public void commit(Map<TopicPartition, Long> nextOffsets, Map<TopicPartition, String> notes)
            throws InterruptedException {
        long beginNs = services.clock().nanoTime();
        while (true) {
            PullSource now = sourceOrNone();
            Answer<Committed> answer = now.commit(nextOffsets, notes).join();
            if (!(answer instanceof Answer.Refused<Committed> refused)) {
                return;
            }
            boolean isLate = services.clock().nanoTime() - beginNs >= COMMIT_NS;
            if (isLate || !isRetriable(refused.rejected())) {
                throw PullRefused.by(refused.rejected());
            }
            LockSupport.parkNanos(RETRY_NS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    /** A consumer that reads nothing may still commit, as a client that is not a member. */
    private synchronized PullSource sourceOrNone() {
        requireAlive();
        PullSource now = source;
        return now == null ? PullSource.assigned(services, options, group, Set.of(), wake) : now;
    }

    /** A member that is rebalancing commits again under its next epoch. */
    private static boolean isRetriable(Rejected why) {
        Rejection reason = why.reason();
        return (reason.isRetriable() && !reason.isUnknownTopic())
                || reason == Rejection.STALE_MEMBER_EPOCH
                || reason == Rejection.UNKNOWN_MEMBER_ID;
    }

    /** What the group has committed of these. */
    public Map<TopicPartition, Position> committed(List<TopicPartition> partitions) {
        requireAlive();
        return given(services.calls().positions(group, partitions).join());
    }

    /**
     * Continues at these offsets.
     *
     * @param waitMs how long a partition that is not assigned may take to be
     */
    public void seek(Map<TopicPartition, Long> offsets, long waitMs) throws InterruptedException {
        PullSource now = reading();
        long beginNs = services.clock().nanoTime();
        while (!now.positions().assigned().containsAll(offsets.keySet())) {
            if (services.clock().nanoTime() - beginNs >= waitMs * 1_000_000) {
                throw PullRefused.of(
                        Reason.STATE,
                        "not all of "
                                + offsets.keySet()
                                + " are assigned to consumer "
                                + name
                                + ", which has "
                                + now.positions().assigned()
                                + " now");
            }
            LockSupport.parkNanos(RETRY_NS / 10);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            now = reading();
        }
        offsets.forEach(now.positions()::seek);
        now.sought();
    }

    private static <T> T given(Answer<T> answer) {
        return switch (answer) {
            case Answer.Given<T> given -> given.value();
            case Answer.Refused<T> refused -> throw PullRefused.by(refused.rejected());
        };
    }

    /**
     * Ends for good; waiting polls are refused.
     *
     * @param isWanted whether its client says so
     */
    CompletableFuture<?> end(boolean isWanted) {
        PullSource last;
        synchronized (this) {
            isOver = true;
            last = source;
            source = null;
        }
        wake.release();
        return last == null ? CompletableFuture.completedFuture(null) : last.end(isWanted);
    }
}

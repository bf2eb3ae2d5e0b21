package io.taffrail.simulation.cluster;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/** The workers' observations of one partition's queue, checked against the queue's guarantees. */
final class QueueLedger {

    private final SimWorld world;
    private final int partition;
    private final boolean isOrdered;
    private final int deliveryLimit;
    private final Set<Long> processed = new HashSet<>();
    private final Set<Long> deadLetters = new HashSet<>();

    /**
     * For each finished offset, the time after which no new fetch may return it, and the reason.
     */
    private final Map<Long, Final> finals = new HashMap<>();

    private record Final(long sinceNs, String why) {}

    QueueLedger(SimWorld world, int partition, boolean isOrdered, int deliveryLimit) {
        this.world = world;
        this.partition = partition;
        this.isOrdered = isOrdered;
        this.deliveryLimit = deliveryLimit;
    }

    long value(long offset) {
        return world.checker().visible(partition).value(offset);
    }

    int deliveryLimit() {
        return deliveryLimit;
    }

    /** Whether the two records must not be processed at the same time. */
    boolean areOrdered(long one, long other) {
        return one == other || (isOrdered && haveSameKey(one, other));
    }

    private boolean haveSameKey(long one, long other) {
        return Arrays.equals(Values.key(value(one)), Values.key(value(other)));
    }

    /**
     * @param sentNs when the fetch was sent
     */
    void delivered(long offset, int count, long sentNs) {
        Final done = finals.get(offset);
        if (done != null && done.sinceNs < sentNs) {
            fail("offset %d is delivered although %s", offset, done.why);
        }
        if (count > deliveryLimit) {
            fail("offset %d is delivered %d times", offset, count);
        }
        for (long earlier = 0; isOrdered && earlier < offset; earlier++) {
            if (haveSameKey(earlier, offset)) {
                if (!isAccountedFor(earlier)) {
                    fail(
                            "offset %d is delivered before offset %d of its key is finished",
                            offset, earlier);
                }
                confirmed(earlier, "offset " + offset + " of its key was delivered");
            }
        }
    }

    /** Records that a worker has processed the job, whether or not its acknowledgement arrives. */
    void processed(long offset) {
        processed.add(offset);
    }

    /** As {@link #processed}, for a worker whose records can be finished without that. */
    void processedInOrder(long offset) {
        for (long earlier = 0; earlier < offset; earlier++) {
            if (haveSameKey(earlier, offset) && !isAccountedFor(earlier)) {
                fail("offset %d is processed before offset %d of its key", offset, earlier);
            }
        }
        processed(offset);
    }

    void confirmed(long offset, String why) {
        finals.putIfAbsent(offset, new Final(world.scheduler().nowNs(), why));
    }

    void deadLettered(long offset) {
        deadLetters.add(offset);
        confirmed(offset, "its dead letter was written");
    }

    int deadLetters() {
        return deadLetters.size();
    }

    private boolean isAccountedFor(long offset) {
        return processed.contains(offset)
                || deadLetters.contains(offset)
                || (world.isCompacted() && mayBeCompacted(offset));
    }

    private boolean mayBeCompacted(long offset) {
        return Values.isTombstone(value(offset))
                || LongStream.range(offset + 1, size())
                        .anyMatch(later -> haveSameKey(offset, later));
    }

    int size() {
        return world.checker().visible(partition).size();
    }

    void checkAllFinished() {
        LongStream.range(0, size())
                .filter(offset -> !isAccountedFor(offset))
                .findFirst()
                .ifPresent(offset ->
                        fail("offset %d was neither processed nor dead-lettered", offset));
    }

    void fail(String message, Object... values) {
        world.scheduler()
                .fail(new Violation("partition %d: %s", partition, message.formatted(values)));
    }
}

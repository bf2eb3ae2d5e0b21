package io.taffrail.gateway.clusterclient;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group's committed offset in one partition, with the recent ones before it.
 *
 * @param stays oldest first, with the current one last; brief and old ones are missing
 * @param expiresMs when the offset expires, or {@link #NEVER}
 */
public record GroupPosition(
        String group, TopicPartition partition, List<Stay> stays, long expiresMs) {
    public static final long NEVER = Long.MAX_VALUE;

    /**
     * The time between two commits, in Unix milliseconds.
     *
     * @param untilMs {@link #NEVER} for the current offset
     * @param membersSinceMs the last rebalance before its end, or {@link #NEVER} if the group then
     *     had no members
     */
    public record Stay(long offset, long sinceMs, long untilMs, long membersSinceMs) {}

    /** The position of a group that has not committed, and needs the records from that offset. */
    public static GroupPosition assumed(
            String group, TopicPartition partition, long offset, long membersSinceMs) {
        return new GroupPosition(
                group, partition, List.of(new Stay(offset, 0, NEVER, membersSinceMs)), NEVER);
    }

    public Stay current() {
        return stays.getLast();
    }

    public boolean hasMembers() {
        return current().membersSinceMs() != NEVER;
    }

    /** Null if the group had no offset at that time, or it is unknown. */
    public @Nullable Stay at(long timeMs) {
        return stays.stream()
                .filter(each -> each.sinceMs() <= timeMs && timeMs < each.untilMs())
                .findFirst()
                .orElse(null);
    }
}

package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of a subscriber: its position in each partition, its credit, and whether it is paused.
 * It has no thread and no I/O, and is owned by the thread that runs the subscription.
 */
public final class Subscription {

    private final List<Cursor> cursors = new ArrayList<>();
    private final Credit credit;
    private final boolean isAssigned;

    /** Immutable, which is far smaller for the single topic of an idle socket. */
    private Map<String, String> shortTopicIds = Map.of();

    private List<Restart> restarts = List.of();
    private Map<TopicPartition, Long> inherited = Map.of();
    private boolean hasRemovals;
    private boolean isPaused;
    private boolean wasCaughtUp;
    private long recordsLeft;

    /**
     * A position in a deleted topic, and the one that replaces it in the topic of the same name.
     */
    record Restart(TopicPartition partition, long from, long to) {}

    /** One partition of the subscription. */
    public static final class Cursor {
        private final TopicPartition partition;
        private @Nullable UUID topicId;
        private boolean isRemoved;
        private long position;
        private boolean isLive;
        private boolean isNewPosition = true;

        /** Set for a subscription that starts with a table, until it has passed the table. */
        private @Nullable LatestOnly latestOnly;

        Cursor(TopicPartition partition, long position) {
            this.partition = partition;
            this.position = position;
        }

        public TopicPartition partition() {
            return partition;
        }

        public long position() {
            return position;
        }

        /** Null if any topic with that name is accepted. */
        @Nullable UUID topicId() {
            return topicId;
        }

        /** Whether the start or a seek has set a position that the log may no longer have. */
        boolean isNewPosition() {
            return isNewPosition;
        }

        void positionChecked() {
            isNewPosition = false;
        }

        boolean isRemoved() {
            return isRemoved;
        }

        /** The table filter that applies at the current position, or null. */
        @Nullable LatestOnly latestOnly() {
            if (latestOnly != null && latestOnly.isOverAt(position)) {
                latestOnly = null;
            }
            return latestOnly;
        }
    }

    /**
     * @param recordsMax the number of records after which it is complete, or {@link
     *     SubscribeOptions#NO_LIMIT}
     */
    public Subscription(Map<TopicPartition, Long> positions, Credit credit, long recordsMax) {
        this(credit, recordsMax, false);
        positions.forEach((partition, at) -> cursors.add(new Cursor(partition, at)));
    }

    private Subscription(Credit credit, long recordsMax, boolean isAssigned) {
        this.credit = credit;
        this.recordsLeft = recordsMax;
        this.isAssigned = isAssigned;
    }

    /** Binds the positions to the topics of that image. */
    public Subscription in(MetadataImage image) {
        for (Cursor cursor : cursors) {
            TopicImage topic = image.topic(cursor.partition.topic());
            if (topic != null) {
                bind(cursor, topic.id());
            }
        }
        return this;
    }

    private void bind(Cursor cursor, UUID topicId) {
        cursor.topicId = topicId;
        String topic = cursor.partition.topic();
        String shortId = ResumeToken.shortId(topicId);
        if (!shortId.equals(shortTopicIds.get(topic))) {
            Map<String, String> all = new HashMap<>(shortTopicIds);
            all.put(topic, shortId);
            shortTopicIds = Map.copyOf(all);
        }
    }

    /**
     * Keeps the positions of a member's earlier connection in its tokens, until their partitions
     * are assigned: the client remembers only its last token.
     */
    public void inherit(ResumeToken earlier) {
        inherited = new HashMap<>(earlier.nextOffsets());
        inherited.keySet().removeIf(this::has);
        Map<String, String> all = new HashMap<>(earlier.topicIds());
        all.putAll(shortTopicIds);
        shortTopicIds = Map.copyOf(all);
    }

    /**
     * Replaces the positions in recreated topics. The subscriber is notified before it gets
     * records.
     */
    Subscription restartingAt(Map<TopicPartition, Long> starts) {
        restarts = new ArrayList<>();
        for (Cursor cursor : cursors) {
            Long start = starts.get(cursor.partition);
            if (start != null) {
                restarts.add(new Restart(cursor.partition, cursor.position, start));
                cursor.position = start;
            }
        }
        return this;
    }

    List<Restart> takeRestarts() {
        List<Restart> taken = restarts;
        restarts = List.of();
        return taken;
    }

    /** Starts with the latest record of each key, and continues with all new records. */
    Subscription beginningWith(Map<TopicPartition, TablePart> tables) {
        for (Cursor cursor : cursors) {
            TablePart table = tables.get(cursor.partition);
            cursor.latestOnly = table == null ? null : new LatestOnly(table);
        }
        return this;
    }

    /** A subscription whose partitions a group assigns and revokes; it begins without any. */
    public static Subscription assigned(Credit credit, long recordsMax) {
        return new Subscription(credit, recordsMax, true);
    }

    /** Whether its partitions follow a group's assignment, rather than the topic's partitions. */
    boolean isAssigned() {
        return isAssigned;
    }

    public List<Cursor> cursors() {
        return cursors;
    }

    public Credit credit() {
        return credit;
    }

    public void add(TopicPartition partition, long position) {
        cursors.add(new Cursor(partition, position));
    }

    public void add(TopicPartition partition, UUID topicId, long position) {
        add(partition, position);
        if (!inherited.isEmpty()) {
            boolean isRecreated =
                    !new ResumeToken(Map.of(), shortTopicIds).isOf(partition.topic(), topicId);
            inherited
                    .keySet()
                    .removeIf(each ->
                            isRecreated
                                    ? each.topic().equals(partition.topic())
                                    : each.equals(partition));
        }
        bind(cursors.getLast(), topicId);
    }

    /**
     * Removes a partition.
     *
     * @return the offset of the next record that would have been sent, or null if the subscription
     *     does not have the partition
     */
    public @Nullable Long remove(TopicPartition partition) {
        for (Cursor cursor : cursors) {
            if (cursor.partition.equals(partition)) {
                cursors.remove(cursor);
                cursor.isRemoved = true;
                hasRemovals = true;
                return cursor.position;
            }
        }
        return null;
    }

    /** Whether a partition was removed since the last call. */
    boolean takeRemovals() {
        boolean had = hasRemovals;
        hasRemovals = false;
        return had;
    }

    public boolean has(TopicPartition partition) {
        return cursors.stream().anyMatch(cursor -> cursor.partition.equals(partition));
    }

    public void pause() {
        isPaused = true;
    }

    public void resume() {
        isPaused = false;
    }

    public boolean maySend() {
        return !isPaused && !credit.isExhausted() && !isComplete();
    }

    /** Whether all requested records have been sent. */
    public boolean isComplete() {
        return recordsLeft == 0;
    }

    /**
     * How many of the records from {@code from} up to {@code to} may be sent now: as many as credit
     * and limit allow, and at least one if any, since a record larger than the credit could
     * otherwise never be sent.
     */
    public int allowed(EncodedRecords records, int from, int to) {
        int count = credit.recordsAllowed(to - from);
        if (recordsLeft >= 0) {
            count = (int) Math.min(count, recordsLeft);
        }
        long bytesLeft = credit.bytesLeft();
        if (bytesLeft != Credit.UNLIMITED) {
            while (count > 1 && records.length(from, from + count) > bytesLeft) {
                count--;
            }
        }
        return count;
    }

    /** Updates the credit and the position after records were passed to the receiver. */
    public void sent(Cursor cursor, long nextOffset, int count, int bytes) {
        credit.spend(count, bytes);
        if (recordsLeft > 0) {
            // A whole batch may contain more records than were requested.
            recordsLeft = Math.max(0, recordsLeft - count);
        }
        cursor.position = nextOffset;
    }

    /** Advances without sending, past gaps, markers and filtered records. */
    public void moveTo(Cursor cursor, long nextOffset) {
        cursor.position = nextOffset;
    }

    /** Restarts at the given positions. */
    public void seek(Map<TopicPartition, Long> positions) {
        for (Cursor cursor : cursors) {
            Long position = positions.get(cursor.partition);
            if (position != null) {
                cursor.position = position;
                cursor.latestOnly = null;
                cursor.isNewPosition = true;
                cursor.isLive = false;
            }
        }
        wasCaughtUp = false;
    }

    /** Records that the cursor reads from the shared ring. */
    public void joined(Cursor cursor) {
        cursor.isLive = true;
    }

    /**
     * Records that the ring no longer has the cursor's position.
     *
     * @return whether it did before, so that this subscriber has become slow
     */
    public boolean fellBehind(Cursor cursor) {
        boolean wasLive = cursor.isLive;
        cursor.isLive = false;
        return wasLive;
    }

    /**
     * @return true once: when all partitions are at their ends for the first time
     */
    public boolean becameCaughtUp() {
        if (wasCaughtUp
                || cursors.isEmpty()
                || !cursors.stream().allMatch(cursor -> cursor.isLive)) {
            return false;
        }
        wasCaughtUp = true;
        return true;
    }

    public ResumeToken resumeToken() {
        Map<TopicPartition, Long> positions = new HashMap<>(inherited);
        for (Cursor cursor : cursors) {
            positions.put(cursor.partition, cursor.position);
        }
        return new ResumeToken(positions, shortTopicIds);
    }
}

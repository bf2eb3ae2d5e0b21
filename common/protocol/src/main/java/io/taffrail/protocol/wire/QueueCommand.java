package io.taffrail.protocol.wire;

import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.records.KeyHash;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One action on a group's progress in partitions of one topic. It needs no session.
 *
 * @param millis the delay of a release, or the lock duration of a renewal; {@link #GROUP_DEFAULT}
 *     uses the group's setting
 * @param reason the reason for a rejection or a release, for the dead letter
 * @param snapshots for IMPORT, the state for each item
 */
public record QueueCommand(
        String group,
        UUID topicId,
        Action action,
        long millis,
        @Nullable String reason,
        List<Item> items,
        List<byte[]> snapshots) {

    public static final long GROUP_DEFAULT = -1;
    public static final int REASON_LENGTH_MAX = 500;

    /** The position of a constant is its code on the wire. */
    public enum Action {
        DESCRIBE,
        /**
         * Creates the state unless it exists: at the earliest record, unless the group sets another
         * start. The item's offset is the time of a metadata change that the leader must know.
         */
        CREATE,
        /** Restarts at the item's offset. */
        RESET,
        DELETE,
        /** Makes the finished record at the item's offset available again. */
        REDRIVE,
        ACCEPT,
        RELEASE,
        /** Releases a record without counting its delivery. */
        RETURN,
        REJECT,
        RENEW,
        /**
         * Replaces the state in a mirrored topic with a snapshot, unless one with a higher token
         * has been imported.
         */
        IMPORT,
        /** Rejects the unfinished record at the item's offset, even if locked. */
        SKIP,
        /** Finishes a locked record that no worker has received, such as one that is filtered. */
        PASS,
        /**
         * Makes the records from the item's offset on unfinished. With a key, it affects only that
         * key, and ends its delays. The offset -1 only ends delays.
         */
        REWIND,
        /** Reports the state of the record at the item's offset, which has the item's key. */
        INSPECT,
        /** Finishes the records of the item's key that the leader has read, without a delivery. */
        DROP_KEY
    }

    /**
     * @param token identifies the lock of a settlement, or the {@link #keyHash}
     */
    public record Item(int partition, long offset, long token) {

        void write(FieldWriter out) {
            out.number(partition);
            out.number(offset);
            out.fixed64(token);
        }

        static Item read(FieldReader in) {
            return new Item(in.integer(), in.number(), in.fixed64());
        }

        public static Item ofKey(int partition, long offset, @Nullable KeyHash key) {
            return new Item(partition, offset, key == null ? 0 : key.high());
        }

        /** The upper half of the key's hash, or null for no key. */
        public @Nullable Long keyHash() {
            return token == 0 ? null : token;
        }

        public static Item ofKey(int partition, long offset, long keyHash) {
            return new Item(partition, offset, keyHash);
        }

        public static Item of(int partition) {
            return new Item(partition, -1, 0);
        }
    }

    public QueueCommand(
            String group,
            UUID topicId,
            Action action,
            long millis,
            @Nullable String reason,
            List<Item> items) {
        this(group, topicId, action, millis, reason, items, List.of());
    }

    void write(FieldWriter out) {
        out.text(group);
        out.uuid(topicId);
        RecordFields.write(out, action);
        out.number(millis);
        out.bool(reason != null);
        if (reason != null) {
            out.text(reason);
        }
        out.list(items, item -> item.write(out));
        if (action == Action.IMPORT) {
            snapshots.forEach(out::bytes);
        }
    }

    static QueueCommand read(FieldReader in) {
        String group = in.text();
        UUID topicId = in.uuid();
        Action action = RecordFields.read(in, Action.class);
        long millis = in.number();
        String reason = in.bool() ? in.text() : null;
        List<Item> items = in.list(() -> Item.read(in));
        List<byte[]> snapshots = new ArrayList<>();
        while (action == Action.IMPORT && snapshots.size() < items.size()) {
            snapshots.add(in.bytes());
        }
        return new QueueCommand(group, topicId, action, millis, reason, items, snapshots);
    }

    public static QueueCommand of(String group, UUID topicId, Action action, List<Item> items) {
        return new QueueCommand(group, topicId, action, GROUP_DEFAULT, null, items);
    }

    public QueueCommand with(List<Item> others) {
        return new QueueCommand(group, topicId, action, millis, reason, others);
    }

    /** The member id under which a {@link GatewayFetch} holds its locks. */
    public static String holder(long token) {
        return "#" + Long.toHexString(token);
    }

    /** Why the duration or the reason is invalid, or null. */
    public @Nullable Rejection rejection() {
        long min = action == Action.RENEW ? 1 : 0;
        long max = action == Action.RENEW ? ShareConfigs.LOCK_MS_MAX : ShareConfigs.DELAY_MS_MAX;
        if (millis != GROUP_DEFAULT && (millis < min || millis > max)) {
            return new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "a duration of %d ms is out of range: use %d to %d"
                            .formatted(millis, min, max));
        }
        return reason == null || reason.length() <= REASON_LENGTH_MAX
                ? null
                : new Rejection(
                        ErrorCode.INVALID_REQUEST,
                        "the reason has %d characters, but the limit is %d: shorten it"
                                .formatted(reason.length(), REASON_LENGTH_MAX));
    }
}

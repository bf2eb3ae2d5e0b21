package io.taffrail.gateway.stream;

import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.Isolation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of a subscription.
 *
 * @param permission the topics, and the permission to read them
 * @param partitions the partitions to read, or empty for all, including those added later
 * @param filter null for every record; the restriction of the reader's token is always added
 * @param batchMax the maximum number of records in one message
 * @param recordsMax the number of records after which the subscription is complete, or -1 for no
 *     limit
 * @param isolation the isolation level
 */
public record SubscribeOptions(
        ReadPermission permission,
        List<Integer> partitions,
        StartPosition from,
        Encoding encoding,
        @Nullable RecordFilter filter,
        OnSlow onSlow,
        OnReset onReset,
        int batchMax,
        long recordsMax,
        Isolation isolation) {

    public static final int BATCH_MAX_DEFAULT = 500;
    public static final long NO_LIMIT = -1;

    public SubscribeOptions {
        filter = RecordFilter.within(permission.scope(), filter);
    }

    /** For {@code read_committed}. */
    public SubscribeOptions(
            ReadPermission permission,
            List<Integer> partitions,
            StartPosition from,
            Encoding encoding,
            @Nullable RecordFilter filter,
            OnSlow onSlow,
            OnReset onReset,
            int batchMax,
            long recordsMax) {
        this(
                permission,
                partitions,
                from,
                encoding,
                filter,
                onSlow,
                onReset,
                batchMax,
                recordsMax,
                Isolation.COMMITTED);
    }

    public List<String> topics() {
        return permission.topics();
    }

    /** Whether no option requires reading the records inside the batches. */
    public boolean isAsStored() {
        return filter == null
                && encoding.shape() == RecordShape.RECORD
                && !(from instanceof StartPosition.Table);
    }

    /** The same records as stored batches. */
    public SubscribeOptions asBatches() {
        return new SubscribeOptions(
                permission,
                partitions,
                from,
                Encoding.auto(Framing.BATCHES),
                filter,
                onSlow,
                onReset,
                batchMax,
                recordsMax,
                isolation);
    }
}

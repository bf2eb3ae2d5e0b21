package io.taffrail.gateway.stream;

import io.taffrail.gateway.access.ReadRight;
import io.taffrail.gateway.link.Isolation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a subscriber asks for.
 *
 * @param right which topics, and whether they may be read
 * @param partitions the partitions to read, or empty for all, also those that are added later
 * @param filter null for every record; that of the reader's token is always added
 * @param batchMax the most records that are sent as one message
 * @param recordsMax after how many records the subscription is complete, or -1 for never
 * @param isolation what it sees of transactions
 */
public record SubscribeOptions(
        ReadRight right,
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
        filter = RecordFilter.within(right.scope(), filter);
    }

    /** For committed records. */
    public SubscribeOptions(
            ReadRight right,
            List<Integer> partitions,
            StartPosition from,
            Encoding encoding,
            @Nullable RecordFilter filter,
            OnSlow onSlow,
            OnReset onReset,
            int batchMax,
            long recordsMax) {
        this(
                right,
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
        return right.topics();
    }

    /** Whether nothing is asked for that needs a look into the batches. */
    public boolean isAsStored() {
        return filter == null
                && encoding.shape() == Shape.RECORD
                && !(from instanceof StartPosition.Table);
    }

    /** The same records as stored batches. */
    public SubscribeOptions asBatches() {
        return new SubscribeOptions(
                right,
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

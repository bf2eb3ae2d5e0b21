package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A read of a key's record that runs while the table is being brought up to date. Its result counts
 * only if the table then still has that offset for the key.
 *
 * @param result empty if the read failed, or returned more than a waiting lookup may hold
 */
record EarlyRead(TopicPartition partition, long offset, CompletableFuture<Optional<Read>> result) {

    /** Larger records are not read early, because their lookups have reserved no memory yet. */
    static final int VALUE_BYTES_MAX = 8 << 10;

    private static final int HELD_BYTES_MAX = 2 * VALUE_BYTES_MAX;

    static EarlyRead begin(PartitionReader reader, TopicPartition partition, long offset) {
        return new EarlyRead(
                partition,
                offset,
                new ReadCursor(reader.withRoom(0), partition, offset)
                        .read(PartitionReader.ONE_RECORD, 0)
                        .thenApply(read -> Optional.of(read).filter(EarlyRead::isUsable)));
    }

    private static boolean isUsable(Read read) {
        return read instanceof Read.Records && read.sizeBytes() <= HELD_BYTES_MAX;
    }

    boolean isAt(TopicPartition other, long otherOffset) {
        return offset == otherOffset && partition.equals(other);
    }
}

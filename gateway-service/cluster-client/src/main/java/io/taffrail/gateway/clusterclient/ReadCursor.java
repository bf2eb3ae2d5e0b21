package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * A position in a partition. It is the only code that interprets fetch responses. One read at a
 * time, from any thread.
 */
public final class ReadCursor {

    private static final Backoff BACKOFF = new Backoff(5, 1_000);

    /** About four seconds in total, which covers a leader election. */
    private static final int ATTEMPTS_MAX = 12;

    /** Also how long it takes to notice that a download has failed. */
    private static final int DOWNLOAD_POLL_MS = 500;

    private final PartitionReader reader;
    private final TopicPartition partition;
    private long position;
    private long knownEndOffset;
    private long logStartOffset = -1;
    private boolean confirmsEnd;
    private boolean skipsDeleted;

    public ReadCursor(PartitionReader reader, TopicPartition partition, long position) {
        this.reader = reader;
        this.partition = partition;
        this.position = position;
    }

    /**
     * Declares that the log has reached this offset, so that the cursor is never caught up before
     * it.
     */
    public ReadCursor knowingEnd(long endOffset) {
        knownEndOffset = endOffset;
        return this;
    }

    /**
     * Confirms the leader before reporting the log end, for a reader that takes the end to mean "no
     * record".
     */
    public ReadCursor confirmingEnd() {
        confirmsEnd = true;
        return this;
    }

    /**
     * Reports offsets below the log start as a range without records, for a reader that wants
     * whatever is left of a range.
     */
    public ReadCursor skippingDeleted() {
        skipsDeleted = true;
        return this;
    }

    /** The log start in the last response, or -1. No cache may serve an offset below it. */
    public long logStartOffset() {
        return logStartOffset;
    }

    /** The offset of the next read. */
    public long position() {
        return position;
    }

    /**
     * Reads once, and advances past what was read. The first batch is returned whole, whatever its
     * size.
     */
    public CompletableFuture<Read> read(int maxBytes, int maxWaitMs) {
        CompletableFuture<Read> result = fetchConfirmed(maxBytes, maxWaitMs);
        return skipsDeleted ? result.thenCompose(this::skipDeleted) : result;
    }

    /** Waits only for records that the leader is downloading, and not for new ones. */
    public CompletableFuture<Read> readStored(int maxBytes, int downloadMs) {
        return read(maxBytes, 0)
                .thenCompose(read ->
                        read instanceof Read.NotAvailable(Rejection why) && Read.isOfStorage(why)
                                ? read(maxBytes, downloadMs)
                                : CompletableFuture.completedFuture(read));
    }

    /**
     * Lets the leader download the records at the position, for as long as that takes.
     *
     * @return whether a read has a result now; false if the store or the leader is unavailable
     */
    public CompletableFuture<Boolean> download() {
        return new ReadCursor(reader.withRoom(0), partition, position)
                .read(1, DOWNLOAD_POLL_MS)
                .thenCompose(read ->
                        read instanceof Read.NotAvailable(Rejection why) && Read.isDownloading(why)
                                ? download()
                                : CompletableFuture.completedFuture(
                                        !(read instanceof Read.NotAvailable)));
    }

    private CompletableFuture<Read> skipDeleted(Read read) {
        if (!(read instanceof Read.OutOfRange)) {
            return CompletableFuture.completedFuture(read);
        }
        return reader.offset(partition, PartitionReader.EARLIEST)
                .thenApply(response ->
                        response.<Read>fold(
                                start ->
                                        start > position
                                                ? advance(
                                                        new Fetched(
                                                                ByteBuffer.allocate(0),
                                                                start,
                                                                start))
                                                : read,
                                Read::failure));
    }

    private CompletableFuture<Read> fetchConfirmed(int maxBytes, int maxWaitMs) {
        return fetch(maxBytes, maxWaitMs)
                .thenCompose(read -> {
                    // A leader that has been replaced, and does not know yet, lacks the newest
                    // records.
                    if (read instanceof Read.OutOfRange
                            || confirmsEnd && read instanceof Read.CaughtUp) {
                        return reader.refreshLeaders()
                                .thenCompose(isFresh ->
                                        isFresh
                                                ? fetch(maxBytes, 0)
                                                : CompletableFuture.completedFuture(read));
                    }
                    return CompletableFuture.completedFuture(read);
                });
    }

    private CompletableFuture<Read> fetch(int maxBytes, int maxWaitMs) {
        return reader.fetch(partition, position, maxBytes, maxWaitMs)
                .thenApply(response -> response.<Read>fold(this::advance, Read::failure));
    }

    /** Reads the available records, and retries while the partition is unavailable. Blocks. */
    public Read next(int maxBytes) {
        for (int attempt = 1; ; attempt++) {
            Read read = read(maxBytes, 0).join();
            if (!(read instanceof Read.NotAvailable)
                    || attempt == ATTEMPTS_MAX
                    || Thread.currentThread().isInterrupted()) {
                return read;
            }
            reader.sleeper().sleep(BACKOFF.delayMs(attempt));
        }
    }

    private Read advance(Fetched fetched) {
        ByteBuffer bytes = fetched.batches();
        long from = position;
        logStartOffset = fetched.logStartOffset();
        if (bytes.hasRemaining()) {
            var header = new BatchHeader();
            for (int at = bytes.position();
                    header.wrapIfComplete(bytes, at);
                    at += header.sizeInBytes()) {
                position = Math.max(position, header.nextOffset());
            }
        } else {
            // Compaction has removed everything up to the end.
            position = Math.max(position, fetched.endOffset());
        }
        if (position > from) {
            return new Read.Records(partition, fetched, from, position);
        }
        return isAtEnd(fetched)
                ? new Read.CaughtUp()
                : new Read.NotAvailable(
                        new Rejection(
                                ErrorCode.OFFSET_NOT_AVAILABLE,
                                "the leader of "
                                        + partition
                                        + " cannot serve offset "
                                        + from
                                        + " yet: retry"));
    }

    /** A broker reports no high watermark while it opens the log, or has just been elected. */
    private boolean isAtEnd(Fetched fetched) {
        return fetched.highWatermark() >= 0
                && position >= knownEndOffset
                && !fetched.batches().hasRemaining();
    }
}

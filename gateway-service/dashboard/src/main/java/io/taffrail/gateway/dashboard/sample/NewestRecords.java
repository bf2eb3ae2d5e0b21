package io.taffrail.gateway.dashboard.sample;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.LogBounds;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the newest records of a topic, from each partition in proportion to its size. Equal numbers
 * would over-represent quiet partitions.
 */
public final class NewestRecords {

    private static final long TIME_NS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final long BYTES_MAX = 32L << 20;
    private static final int FETCH_BYTES = 256 * 1024;
    private static final int DOWNLOAD_MS = 750;

    /** The limit on concurrent samples. Each may hold {@link #BYTES_MAX} of records. */
    private static final int SAMPLES_MAX = 2;

    private final ClusterMetadata metadata;
    private final PartitionReader reader;
    private final Clock clock;
    private final Semaphore permits = new Semaphore(SAMPLES_MAX);

    public NewestRecords(ClusterMetadata metadata, PartitionReader reader, Clock clock) {
        this.metadata = metadata;
        this.reader = reader.of(Isolation.COMMITTED);
        this.clock = clock;
    }

    /** Receives each record, with the reader positioned on it. */
    @FunctionalInterface
    interface RecordVisitor {
        void visit(int partition, BatchReader record);
    }

    /**
     * The result of sampling a topic.
     *
     * @param stopped the limit that ended it early: {@code time} or {@code bytes}; otherwise null
     */
    record Sample(List<SampledPart> parts, @Nullable String stopped, long tookMs) {}

    /**
     * Takes at most two seconds.
     *
     * @param recordsMax the maximum number of records to read
     */
    CallResult<Sample> read(String topic, int recordsMax, RecordVisitor visitor)
            throws InterruptedException {
        TopicImage image = metadata.image().topic(topic);
        if (image == null) {
            return CallResult.failure(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + topic + " does not exist");
        }
        if (!permits.tryAcquire()) {
            return CallResult.failure(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    SAMPLES_MAX + " samples are already running: retry in 2 s");
        }
        try {
            return new Run(recordsMax, visitor, clock.nanoTime()).read(image);
        } finally {
            permits.release();
        }
    }

    /** One sample. */
    private final class Run {

        private final int recordsMax;
        private final RecordVisitor visitor;
        private final long beganNs;
        private int records;

        Run(int recordsMax, RecordVisitor visitor, long beganNs) {
            this.recordsMax = recordsMax;
            this.visitor = visitor;
            this.beganNs = beganNs;
        }

        CallResult<Sample> read(TopicImage topic) throws InterruptedException {
            List<TopicPartition> partitions =
                    topic.partitions().stream()
                            .map(each -> new TopicPartition(topic.name(), each.partition()))
                            .toList();
            LogBounds bounds = inTime(LogBounds.of(reader, partitions));
            if (bounds == null) {
                return CallResult.failure(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the leaders of " + topic.name() + " did not respond within 2 s: retry");
            }
            List<SampledPart> parts =
                    partitions.stream().map(each -> new SampledPart(each, bounds)).toList();
            double total = parts.stream().mapToDouble(SampledPart::length).sum();
            parts.forEach(part -> part.begin(total, recordsMax));
            String stopped = readAll(parts);
            long tookNs = clock.nanoTime() - beganNs;
            return CallResult.of(new Sample(parts, stopped, TimeUnit.NANOSECONDS.toMillis(tookNs)));
        }

        /**
         * Reads the partitions round-robin, so that a sample that stops early has records of all.
         *
         * @return the limit that stopped it early, or null
         */
        private @Nullable String readAll(List<SampledPart> parts) throws InterruptedException {
            List<SampledPart> open = new ArrayList<>(parts);
            long bytesLeft = BYTES_MAX;
            while (true) {
                open.removeIf(part -> !part.isOpen());
                if (open.isEmpty() || records >= recordsMax) {
                    return null;
                }
                for (SampledPart part : open) {
                    if (bytesLeft <= 0) {
                        return "bytes";
                    }
                    switch (inTime(
                            new ReadCursor(reader, part.partition, part.toOffset)
                                    .readStored(FETCH_BYTES, DOWNLOAD_MS))) {
                        case null -> {
                            return "time";
                        }
                        case Read.Failure failure -> part.fail(failure.why().message());
                        case Read.CaughtUp _ ->
                                part.fail("no record can be read at offset " + part.toOffset);
                        case Read.Records read -> {
                            bytesLeft -= read.fetched().batches().remaining();
                            take(part, read);
                        }
                    }
                }
            }
        }

        private void take(SampledPart part, Read.Records read) {
            try {
                FetchedChunk chunk = FetchedChunk.of(read, KnownSchemas.NONE);
                long endOffset = part.endOffset == null ? 0 : part.endOffset;
                chunk.walk((_, record) -> {
                    // Ignores records that were appended since the sample began.
                    if (record.offset() < endOffset && records < recordsMax) {
                        visitor.visit(part.partition.partition(), record);
                        records++;
                        part.add(record.offset(), record.hasKey());
                    }
                });
                if (records < recordsMax) {
                    part.advanceTo(Math.min(endOffset, chunk.nextOffset()));
                }
            } catch (CorruptBatchException e) {
                part.fail(String.valueOf(e.getMessage()));
            }
        }

        /** The future's result, or null if the sample's time limit is reached. */
        private <T> @Nullable T inTime(CompletableFuture<T> response) throws InterruptedException {
            long leftNs = TIME_NS_MAX - (clock.nanoTime() - beganNs);
            try {
                return response.get(Math.max(0, leftNs), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                return null;
            } catch (ExecutionException e) {
                throw new IllegalStateException("reading a sample failed", e.getCause());
            }
        }
    }
}

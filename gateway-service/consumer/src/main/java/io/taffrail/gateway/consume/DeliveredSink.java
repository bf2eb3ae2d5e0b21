package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.RecordSink;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records in a member's partitions what its stream has passed to the connection, and holds back the
 * records of revoked partitions. Owned by the subscription's thread.
 */
final class DeliveredSink implements RecordSink {
    private static final long FLUSH_NS = 200_000_000L;

    private final RecordSink sink;
    private final Subscription subscription;
    private final MemberPartitions partitions;
    private final LongSupplier nanoTime;
    private final @Nullable UnreadMarks unread;
    private final Runnable commit;
    private final Map<TopicPartition, Reading> readings = new HashMap<>();
    private long flushedNs;

    private static final class Reading {
        final Lease lease;
        long flushedPosition;

        Reading(Mark start) {
            this.lease = start.lease();
            this.flushedPosition = start.offset();
        }
    }

    /**
     * @param onRead receives, on any thread, the positions that the client has read
     * @param commit commits what is acknowledged, and waits for the result
     */
    DeliveredSink(
            RecordSink sink,
            Subscription subscription,
            MemberPartitions partitions,
            LongSupplier nanoTime,
            @Nullable Consumer<List<Mark>> onRead,
            Runnable commit) {
        this.commit = commit;
        this.sink = sink;
        this.subscription = subscription;
        this.partitions = partitions;
        this.nanoTime = nanoTime;
        this.unread = onRead == null ? null : new UnreadMarks(sink::whenRead, onRead);
        this.flushedNs = nanoTime.getAsLong();
    }

    void add(Mark start) {
        Lease lease = start.lease();
        readings.put(lease.partition, new Reading(start));
        subscription.add(lease.partition, lease.topicId, start.offset());
    }

    void remove(Lease lease) {
        readings.remove(lease.partition);
        subscription.remove(lease.partition);
        partitions.stopped(lease);
    }

    /** The subscription continues at that offset. */
    void onSeek(TopicPartition partition, long offset) {
        Reading reading = readings.get(partition);
        if (reading != null) {
            partitions.seek(reading.lease, offset);
            reading.flushedPosition = Lease.UNKNOWN;
        }
    }

    @Override
    public boolean hasRoom() throws IOException {
        boolean hasRoom = sink.hasRoom();
        if (!hasRoom || nanoTime.getAsLong() - flushedNs >= FLUSH_NS) {
            flush();
        }
        return hasRoom;
    }

    @Override
    public int recordsMax() {
        return sink.recordsMax();
    }

    @Override
    public int records(
            FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume)
            throws IOException {
        Reading reading = readings.get(chunk.partition());
        if (reading == null || !partitions.isReading(reading.lease)) {
            return from;
        }
        int end = sink.records(chunk, records, from, to, resume);
        if (end > from) {
            long recordsEnd = chunk.offset(end - 1) + 1;
            Mark mark = partitions.delivered(reading.lease, recordsEnd, recordsEnd);
            if (!sink.needsFlush()) {
                markRun(reading, mark);
            }
        }
        return end;
    }

    /** A ping may follow any run of records, and its pong must acknowledge that run. */
    private void markRun(Reading reading, Mark end) {
        reading.flushedPosition = end.offset();
        acknowledgeWhenRead(List.of(end));
    }

    private void acknowledgeWhenRead(List<Mark> marks) {
        if (unread != null) {
            unread.add(marks);
        }
    }

    @Override
    public void moved(Subscription resume) throws IOException {
        sink.moved(resume);
        flush();
    }

    @Override
    public void flush() throws IOException {
        sink.flush();
        flushedNs = nanoTime.getAsLong();
        List<Mark> moved = new ArrayList<>();
        for (Subscription.Cursor cursor : subscription.cursors()) {
            Reading reading = readings.get(cursor.partition());
            if (reading != null && reading.flushedPosition != cursor.position()) {
                reading.flushedPosition = cursor.position();
                moved.add(partitions.delivered(reading.lease, Lease.UNKNOWN, cursor.position()));
            }
        }
        acknowledgeWhenRead(moved);
    }

    @Override
    public void caughtUp() throws IOException {
        sink.caughtUp();
    }

    @Override
    public void skipped(TopicPartition partition, long count) throws IOException {
        sink.skipped(partition, count);
    }

    @Override
    public void reset(TopicPartition partition, long fromOffset, long toOffset) throws IOException {
        sink.reset(partition, fromOffset, toOffset);
        onSeek(partition, toOffset);
    }

    @Override
    public void restarted(TopicPartition partition, Subscription resume) throws IOException {
        Reading reading = readings.get(partition);
        if (reading != null) {
            partitions.restart(reading.lease, false);
            commit.run();
        }
        sink.restarted(partition, resume);
    }

    @Override
    public void rejected(Rejection rejection) throws IOException {
        sink.rejected(rejection);
    }

    @Override
    public void tooSlow() throws IOException {
        sink.tooSlow();
    }

    @Override
    public void idle() throws IOException {
        sink.idle();
    }

    @Override
    public boolean sendsHeartbeats() {
        return sink.sendsHeartbeats();
    }
}

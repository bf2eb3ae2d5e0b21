package io.taffrail.gateway.rest.read;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.StatelessReader;
import io.taffrail.gateway.stream.StatelessReader.Reading;
import io.taffrail.gateway.stream.StatelessReader.Slice;
import io.taffrail.gateway.tomcat.RequestConnection;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads pages of records, partition by partition or in time order. A long page is sent while it is
 * read, so that only a part of it is in memory.
 */
final class RecordPages {

    static final String DELETED_MEANWHILE =
            "records were deleted while the page was being read: request it again";

    /** A page up to about this size is buffered completely. */
    private static final int HELD_BYTES = 1024 * 1024;

    /** Most pages are short, and need no more than the first fetch. */
    private static final int FIRST_FETCH_BYTES = 64 * 1024;

    private static final int FETCH_BYTES = 1024 * 1024;

    /**
     * Covers the fetched bytes, one decoded record, and that record as JSON in an array that grows
     * by half.
     */
    static final int HEAP_PER_FETCHED_BYTE = 4;

    private static final int PART_BYTES = 32 * 1024;

    /** The JSON overhead of a record: its position, timestamp and field names. */
    private static final int JSON_BYTES = 160;

    private final StatelessReader reader;
    private final TimeOrder timeOrder;
    private final RequestMemory memory;
    private final Spool spool;

    /**
     * @param ends the end offsets; partitions that are not listed are read to the end of the log
     * @param limit the maximum number of records
     * @param bytesMax the approximate limit on the stored bytes to read
     * @param waitMs how long to wait for the first record
     * @param isolation the isolation level
     * @param isContinued whether it continues an earlier page
     */
    record Query(
            ResumeToken from,
            Map<TopicPartition, Long> ends,
            int limit,
            int bytesMax,
            int waitMs,
            @Nullable RecordFilter filter,
            Isolation isolation,
            boolean isContinued) {
        Map<TopicPartition, Long> positions() {
            return from.nextOffsets();
        }

        /** The start of the next page, with the topic ids of this page. */
        ResumeToken next(ResumeToken end) {
            return from.at(end.nextOffsets());
        }

        /** Access can be revoked while a page waits for records or for a slow client. */
        ReadPermission permission(HttpCall call) {
            List<String> topics =
                    positions().keySet().stream().map(TopicPartition::topic).distinct().toList();
            return new ReadPermission(call.caller(), topics, null);
        }

        void awaitRecords(StatelessReader reader, HttpCall call) {
            ReadPermission permission = permission(call);
            reader.of(isolation)
                    .awaitAny(
                            positions(),
                            waitMs,
                            () -> permission.rejection() != null || RequestConnection.isClosed());
            orProblem(permission.rejection());
        }
    }

    RecordPages(StatelessReader reader, TimeOrder timeOrder, RequestMemory memory, Spool spool) {
        this.spool = spool;
        this.timeOrder = timeOrder;
        this.reader = reader;
        this.memory = memory;
    }

    void send(HttpCall call, Query query, PageFormat form)
            throws IOException, InterruptedException {
        boolean mayWait =
                query.waitMs() > 0 && !query.positions().isEmpty() && query.ends().isEmpty();
        if (!sendNow(call, query, form, mayWait)) {
            query.awaitRecords(reader, call);
            sendNow(call, query, form, false);
        }
    }

    /**
     * Selects the records by their timestamps first, and then encodes only those, so that the
     * memory does not grow with the number of partitions.
     */
    void sendInTimeOrder(HttpCall call, Query query, PageFormat form)
            throws IOException, InterruptedException {
        TimeOrder.Selection selection = timeOrder.select(query);
        // Records that the filter skipped count as read, but transaction markers do not.
        boolean hasNothing =
                selection.order().length == 0
                        && (query.filter() == null || selection.next().equals(query.from()));
        if (hasNothing && query.waitMs() > 0 && query.ends().isEmpty()) {
            query.awaitRecords(reader, call);
            selection = timeOrder.select(query);
        }
        int[] order = selection.order();
        try (HeldBytes held = memory.hold()) {
            orProblem(held.reserve(2 * selection.bytes() + (long) JSON_BYTES * order.length));
            Reading reading =
                    reader.of(query.isolation())
                            .readUpTo(selection.next(), query.positions(), query.filter());
            LongStream.Builder boundaries = LongStream.builder().add(0);
            while (!reading.isEnded()) {
                orProblem(fetch(reading, FIRST_FETCH_BYTES, form, held, boundaries));
            }
            long[] starts = boundaries.build().toArray();
            if (starts.length != order.length + 1) {
                throw new ProblemException(Problem.overloaded(DELETED_MEANWHILE));
            }
            new PageWriter(call, form)
                    .writeLastPart(
                            held.size(),
                            spooled(held, out -> writeInOrder(held, starts, order, out)),
                            selection.next(),
                            "");
        }
    }

    private static void writeInOrder(HeldBytes held, long[] starts, int[] order, OutputStream out)
            throws IOException {
        byte[] part = new byte[PART_BYTES];
        for (int i = 0; i < order.length; i++) {
            long end = starts[order[i] + 1] - (i == order.length - 1 ? 1 : 0);
            for (long at = starts[order[i]]; at < end; at += part.length) {
                int length = (int) Math.min(part.length, end - at);
                held.copy(at, part, 0, length);
                out.write(part, 0, length);
            }
        }
    }

    /**
     * @param mayWait whether the caller will wait for the first record
     * @return false, with nothing sent, if there are no records yet and the caller should wait
     */
    private boolean sendNow(HttpCall call, Query query, PageFormat form, boolean mayWait)
            throws IOException, InterruptedException {
        try (HeldBytes held = memory.hold()) {
            boolean hasRoom = held.tryReserve(HELD_BYTES + FETCH_BYTES);
            Reading reading = read(query);
            orProblem(fill(reading, form, held, hasRoom ? HELD_BYTES : HeldBytes.FIRST_BYTES));
            if (mayWait && hasNothing(query, reading, held)) {
                return false;
            }
            if (!hasRoom && !reading.isEnded()) {
                // A short page needs no reserved memory. This page is long, so wait for memory and
                // start again.
                held.close();
                orProblem(held.reserve(HELD_BYTES + FETCH_BYTES));
                reading = read(query);
                orProblem(fill(reading, form, held, HELD_BYTES));
            }
            if (reading.isEnded()) {
                new PageWriter(call, form)
                        .writeLastPart(held.size(), drain(held), query.next(reading.next()), "");
            } else {
                sendLong(call, query, form, held, reading);
            }
            return true;
        }
    }

    private Reading read(Query query) {
        Reading reading =
                reader.of(query.isolation())
                        .read(
                                query.positions(),
                                query.ends(),
                                query.limit(),
                                query.bytesMax(),
                                query.filter());
        return query.isContinued() ? reading.inTurns() : reading;
    }

    /** Records that the filter skipped count as read: the next page begins after them. */
    private static boolean hasNothing(Query query, Reading reading, HeldBytes held) {
        return held.size() == 0
                && reading.isEnded()
                && (query.filter() == null
                        || reading.next().nextOffsets().equals(query.positions()));
    }

    private void sendLong(
            HttpCall call, Query query, PageFormat form, HeldBytes held, Reading begun)
            throws IOException, InterruptedException {
        var page = new PageWriter(call, form);
        Reading reading = begun;
        if (form.isArray()) {
            ResumeToken next = endOf(reading);
            page.announce(query.next(next));
            reading =
                    reader.of(query.isolation()).readUpTo(next, query.positions(), query.filter());
            held.truncate(0);
        }
        ReadPermission permission = query.permission(call);
        Rejection failure = null;
        while (failure == null && !reading.isEnded()) {
            if (held.size() > 0) {
                page.writePart(held.size(), drain(held));
            }
            failure = permission.rejection();
            failure = failure == null ? fillNextPart(reading, form, held) : failure;
        }
        if (failure != null && form.isArray()) {
            throw new IncompleteResponseException(failure.message());
        }
        // A page may end early; the next one then begins there.
        page.writeLastPart(held.size(), drain(held), query.next(reading.next()), "");
    }

    private PageWriter.Records drain(HeldBytes held) {
        return spooled(
                held,
                out -> {
                    held.truncate(held.size() - 1);
                    held.writeTo(out);
                    held.truncate(0);
                });
    }

    /**
     * While half of the memory is in use, a part waits for its client in the spool, so that slow
     * readers cannot take the rest.
     */
    private PageWriter.Records spooled(HeldBytes held, PageWriter.Records records) {
        return out -> {
            if (held.size() <= HeldBytes.FIRST_BYTES
                    || memory.held().takenBytes() <= memory.held().bytesMax() / 2) {
                records.writeWithoutLastComma(out);
                return;
            }
            Spool.Queue queue = spool.newQueue();
            try {
                records.writeWithoutLastComma(queue.asOutput());
                held.close();
                queue.writeTo(
                        (bytes, from, length) -> {
                            out.write(bytes, from, length);
                            return length;
                        },
                        HeldBytes.FIRST_BYTES);
            } finally {
                queue.discard();
            }
        };
    }

    /** Reads to the end of the page and discards the records. */
    private ResumeToken endOf(Reading reading) throws InterruptedException {
        while (!reading.isEnded()) {
            try (ReservedMemory heap =
                            memory.reading()
                                    .takeInProgress(HEAP_PER_FETCHED_BYTE * (long) FETCH_BYTES);
                    var _ = reading.releasing(heap::close)) {
                orProblem(reading.read(FETCH_BYTES));
            }
        }
        return reading.next();
    }

    private @Nullable Rejection fillNextPart(Reading reading, PageFormat form, HeldBytes held)
            throws IOException, InterruptedException {
        try {
            return fill(reading, form, held, HELD_BYTES);
        } catch (ProblemException e) {
            throw new IncompleteResponseException(e.problem().detail());
        }
    }

    /**
     * Encodes records until the size limit is reached or the page ends.
     *
     * @return why reading failed, or null
     */
    private @Nullable Rejection fill(Reading reading, PageFormat form, HeldBytes held, int bytesMax)
            throws InterruptedException {
        Rejection failure = null;
        while (failure == null && !reading.isEnded() && held.size() < bytesMax) {
            failure =
                    fetch(
                            reading,
                            reading.hasBegun() ? FETCH_BYTES : FIRST_FETCH_BYTES,
                            form,
                            held,
                            _ -> {});
        }
        return failure;
    }

    /**
     * Encodes the records of one fetch.
     *
     * @param ends receives the position in {@code held} after each record
     * @return why the fetch failed, or null
     */
    private @Nullable Rejection fetch(
            Reading reading, int fetchBytes, PageFormat form, HeldBytes held, LongConsumer ends)
            throws InterruptedException {
        try (ReservedMemory heap =
                        memory.reading().takeInProgress(HEAP_PER_FETCHED_BYTE * (long) fetchBytes);
                var _ = reading.releasing(heap::close)) {
            CallResult<List<Slice>> slices = reading.read(fetchBytes);
            if (slices instanceof CallResult.Failure<List<Slice>>(Rejection why)) {
                return why;
            }
            var out = new JsonBytes(4096);
            Runnable afterEach =
                    () -> {
                        ends.accept(held.size() + out.size());
                        if (out.size() >= PART_BYTES) {
                            move(out, held);
                        }
                    };
            for (Slice slice : orProblem(slices)) {
                // A fetch always returns a whole batch, which may be compressed.
                heap.adjust(Math.max(heap.bytes(), slice.chunk().heapBytes()));
                form.elements().write(slice, out, afterEach);
            }
            move(out, held);
            return null;
        } catch (CorruptBatchException e) {
            throw ProxyRecords.corrupt(e);
        }
    }

    private static void move(JsonBytes out, HeldBytes held) {
        held.append(out.array(), 0, out.size());
        out.clear();
    }
}

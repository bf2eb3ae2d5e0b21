package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.filter.RecordMatcher;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.ChunkSplitter.Range;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.format.LargeRecordLock;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Records of one fetch, limited by their decoded size, and their bytes in each encoding that a
 * subscriber uses. The first subscriber encodes them, and the others use the same bytes. A chunk
 * may end before its fetch does, also inside a batch. Immutable except for its caches, so any
 * thread may use it.
 */
public final class FetchedChunk {

    /** The decoded size of a chunk, unless it is a single larger record. */
    static final int DECODED_BYTES_MAX = 1024 * 1024;

    /** A decompressed record, and its JSON, which may be twice as large. */
    private static final int HEAP_PER_DECODED_BYTE = 3;

    /** Additional encodings and filters are computed for each subscriber, and not cached. */
    private static final int CACHED_MAX = 8;

    private static final int OBJECT_BYTES = 256;

    private final Read.Records read;
    private final Range range;
    private final TopicPartition partition;
    private final KnownSchemas schemas;
    private final ByteBuffer batches;
    private final RecordOffsets offsets;
    private final long firstOffset;
    private final long nextOffset;
    private final Consumer<EncodedRecords> onEncoded;
    private final long memoryBytes;
    private final ConcurrentHashMap<Encoding, WeakReference<EncodedRecords>> encodings =
            new ConcurrentHashMap<>();
    private final ConcurrentHashMap<RecordFilter, BitSet> matches = new ConcurrentHashMap<>();
    private volatile @Nullable WeakReference<FetchedChunk> toBatchEnd;

    private FetchedChunk(
            Read.Records read,
            Range range,
            KnownSchemas schemas,
            Consumer<EncodedRecords> onEncoded,
            boolean isLast) {
        this.read = read;
        this.range = range;
        this.partition = read.partition();
        this.schemas = schemas;
        this.batches = read.fetched().batches();
        this.offsets = range.offsets();
        this.firstOffset = range.firstOffset();
        this.nextOffset = range.nextOffset();
        this.onEncoded = onEncoded;
        // The chunks of a fetch share its buffer, and a ring drops the last of them last.
        this.memoryBytes = OBJECT_BYTES + offsets.memoryBytes() + (isLast ? batches.capacity() : 0);
    }

    /**
     * Verifies and indexes the first records that were read; see {@link #nextOffset}.
     *
     * @param schemas the schemas that the records may use
     */
    public static FetchedChunk of(Read.Records read, KnownSchemas schemas)
            throws CorruptBatchException {
        return split(read, schemas, 1, _ -> {}).getFirst();
    }

    /**
     * As above, for up to {@code countMax} chunks.
     *
     * @param onEncoded may retain a new encoding, which the chunk itself does not
     */
    static List<FetchedChunk> split(
            Read.Records read,
            KnownSchemas schemas,
            int countMax,
            Consumer<EncodedRecords> onEncoded)
            throws CorruptBatchException {
        List<Range> ranges = ChunkSplitter.split(read, schemas, DECODED_BYTES_MAX, countMax);
        List<FetchedChunk> chunks = new ArrayList<>(ranges.size());
        for (Range range : ranges) {
            boolean isLast = chunks.size() == ranges.size() - 1;
            chunks.add(new FetchedChunk(read, range, schemas, onEncoded, isLast));
        }
        return chunks;
    }

    /**
     * The rest of the same fetch from that offset on, or null if the fetch does not contain the
     * offset.
     */
    Read.@Nullable Records rest(TopicPartition requested, long offset) {
        return offset >= firstOffset && offset < read.nextOffset() && requested.equals(partition)
                ? new Read.Records(partition, read.fetched(), offset, read.nextOffset())
                : null;
    }

    /** This chunk with the rest of its last batch, for {@link Framing#BATCHES} only. */
    FetchedChunk toBatchEnd() throws CorruptBatchException {
        if (range.wholeEnd() == range.end()) {
            return this;
        }
        WeakReference<FetchedChunk> known = toBatchEnd;
        FetchedChunk whole = known == null ? null : known.get();
        if (whole == null) {
            var last = new BatchHeader();
            last.wrap(batches, range.wholeEnd());
            var part = new Read.Records(partition, read.fetched(), firstOffset, last.nextOffset());
            Range all = ChunkSplitter.split(part, KnownSchemas.NONE, Long.MAX_VALUE, 1).getFirst();
            whole = new FetchedChunk(read, all, schemas, _ -> {}, true);
            toBatchEnd = new WeakReference<>(whole);
        }
        return whole;
    }

    public TopicPartition partition() {
        return partition;
    }

    public int recordCount() {
        return offsets.count();
    }

    public long offset(int record) {
        return offsets.get(record);
    }

    /** The offset of that record, or the offset after the chunk if it has no such record. */
    long offsetOrEnd(int record) {
        return record < offsets.count() ? offsets.get(record) : nextOffset;
    }

    boolean covers(TopicPartition requested, long offset) {
        return offset >= firstOffset && offset < nextOffset && requested.equals(partition);
    }

    /** The requested offset. There is no record between it and the first record. */
    public long firstOffset() {
        return firstOffset;
    }

    /** The offset after everything that the chunk covers. */
    public long nextOffset() {
        return nextOffset;
    }

    /** The end of the readable log at the time of the fetch. */
    public long endOffset() {
        return read.fetched().endOffset();
    }

    /** The stored size of the batches that end in this chunk. */
    public int weightBytes() {
        return range.wholeEnd() - range.begin();
    }

    /** The size of the whole fetch, which the chunk retains. */
    public int fetchedBytes() {
        return read.sizeBytes();
    }

    /** The approximate size of the records as JSON. */
    public long decodedBytes() {
        return range.decodedBytes();
    }

    /** The memory to reserve for encoding the chunk. */
    public long heapBytes() {
        return range.end() - range.begin() + HEAP_PER_DECODED_BYTE * decodedBytes();
    }

    /** The memory that the chunk retains, without its encodings. */
    long memoryBytes() {
        return memoryBytes;
    }

    /**
     * The index of the first record at or after the offset, or the record count if there is none.
     */
    public int recordAt(long offset) {
        return offsets.indexFrom(offset);
    }

    /** The records in that encoding if they are still in memory, or null. */
    @Nullable EncodedRecords cached(Encoding encoding) {
        WeakReference<EncodedRecords> known = encodings.get(encoding);
        return known == null ? null : known.get();
    }

    /** The records in that encoding. The caller has reserved {@link #heapBytes}. */
    public EncodedRecords encoded(Encoding encoding) throws CorruptBatchException {
        // Synchronized, so that a thousand subscribers that wake together encode only once.
        synchronized (encodings) {
            EncodedRecords known = cached(encoding);
            if (known == null) {
                boolean isStored = encoding.framing() == Framing.BATCHES;
                known = isStored ? wholeBatches() : encode(encoding);
                if (encodings.size() < CACHED_MAX || encodings.containsKey(encoding)) {
                    encodings.put(encoding, new WeakReference<>(known));
                    if (!isStored) {
                        onEncoded.accept(known);
                    }
                }
            }
            return known;
        }
    }

    /** Which records pass the filter. */
    public BitSet matching(RecordFilter filter) throws CorruptBatchException {
        BitSet known = matches.get(filter);
        if (known == null) {
            var passing = new BitSet(recordCount());
            RecordMatcher matcher = filter.matcher(schemas, partition.topic());
            walk(
                    run(0, recordCount()),
                    (index, reader) -> passing.set(index, matcher.matches(reader)));
            known = passing;
            if (matches.size() < CACHED_MAX) {
                matches.put(filter, known);
            }
        }
        return known;
    }

    private EncodedRecords encode(Encoding encoding) throws CorruptBatchException {
        var out = new JsonBytes((int) Math.min(decodedBytes(), DECODED_BYTES_MAX));
        var encoder = new RecordEncoder(encoding, partition, schemas, out);
        int[] ends = new int[recordCount()];
        walk(
                run(0, ends.length),
                (index, reader) -> {
                    encoder.encode(reader);
                    ends[index] = out.size();
                });
        boolean isMostlyUnused = out.size() < out.array().length / 2;
        return new EncodedRecords(
                isMostlyUnused ? out.toByteArray() : out.array(), 0, ends, ends.length);
    }

    /** Encodes records for one reader, which can take the bytes after each record. */
    public void encode(Encoding encoding, BitSet records, JsonBytes out, Runnable afterEach)
            throws CorruptBatchException {
        var encoder = new RecordEncoder(encoding, partition, schemas, out);
        walk(
                records,
                (_, reader) -> {
                    encoder.encode(reader);
                    afterEach.run();
                });
    }

    /** As above, for the records from {@code from} to {@code to}, exclusive. */
    public void encode(Encoding encoding, int from, int to, JsonBytes out, Runnable afterEach)
            throws CorruptBatchException {
        encode(encoding, run(from, to), out, afterEach);
    }

    /** The records from {@code from} to {@code to}, exclusive. */
    public static BitSet run(int from, int to) {
        var records = new BitSet(to);
        records.set(from, to);
        return records;
    }

    /**
     * The fetched bytes, unchanged. Markers between two batches are attached to the second, and
     * anything before the first record or after the last is omitted.
     */
    private EncodedRecords wholeBatches() {
        ByteBuffer stored = batches.hasArray() ? batches : copy(batches);
        int shift = stored.arrayOffset() + stored.position() - batches.position();
        var header = new BatchHeader();
        int[] ends = new int[recordCount()];
        int begin = 0;
        int end = 0;
        int index = 0;
        for (int at = range.begin(); at < range.end(); at += header.sizeInBytes()) {
            header.wrap(batches, at);
            int next = header.isControl() ? index : recordAt(header.nextOffset());
            if (next == index) {
                continue;
            }
            if (index == 0) {
                begin = shift + at;
                end = begin;
            }
            Arrays.fill(ends, index, next, end);
            end = shift + at + header.sizeInBytes();
            ends[next - 1] = end;
            index = next;
        }
        return new EncodedRecords(stored.array(), begin, ends, ends.length);
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    /** Visits each record of the chunk with its index. The visitor may wait for a lock. */
    public void walk(RecordVisitor visitor) throws CorruptBatchException {
        walk(_ -> {}, recordCount(), visitor);
    }

    /** Visits the selected records. The visitor must not wait; see {@link LargeRecordLock}. */
    public void walk(BitSet records, RecordVisitor visitor) throws CorruptBatchException {
        try (var turn = new LargeRecordLock()) {
            turn.acquireFor(decodedBytes());
            walk(
                    turn::acquireFor,
                    records.length(),
                    (index, record) -> {
                        if (records.get(index)) {
                            visitor.visit(index, record);
                        }
                    });
        }
    }

    private void walk(IntConsumer beforeRecord, int count, RecordVisitor visitor)
            throws CorruptBatchException {
        var header = new BatchHeader();
        int index = 0;
        try (var reader = Read.newReader()) {
            for (int at = range.begin();
                    index < count && at < range.end();
                    at += header.sizeInBytes()) {
                header.wrap(batches, at);
                if (header.isControl()) {
                    continue;
                }
                reader.open(batches, at);
                while (index < count && reader.next(beforeRecord)) {
                    if (reader.offset() >= firstOffset) {
                        visitor.visit(index++, reader);
                    }
                }
            }
        }
    }

    /** Receives a reader that is positioned on a record. */
    @FunctionalInterface
    public interface RecordVisitor {
        void visit(int index, BatchReader record) throws CorruptBatchException;
    }

    /** The chunk that covers the offset, or null. */
    static @Nullable FetchedChunk covering(FetchedChunk[] inOrder, long offset) {
        int low = 0;
        int high = inOrder.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            FetchedChunk chunk = inOrder[middle];
            if (offset < chunk.firstOffset) {
                high = middle - 1;
            } else if (offset >= chunk.nextOffset) {
                low = middle + 1;
            } else {
                return chunk;
            }
        }
        return null;
    }
}

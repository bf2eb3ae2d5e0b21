package io.taffrail.gateway.stream;

import io.taffrail.gateway.filter.RecordMatcher;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one fetch, and its records in each encoding that a subscriber uses. The first
 * subscriber encodes them, and the others use the same bytes. Immutable except for these caches, so
 * any thread may use it.
 */
public final class FetchedChunk {

    /** Further encodings and filters are computed for each subscriber, and not kept. */
    private static final int CACHED_MAX = 8;

    private final TopicPartition partition;
    private final KnownSchemas schemas;
    private final ByteBuffer batches;
    private final int batchesEnd;
    private final long[] offsets;
    private final long firstOffset;
    private final long nextOffset;
    private final long endOffset;
    private final ConcurrentHashMap<Encoding, EncodedRecords> encodings = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<RecordFilter, BitSet> matches = new ConcurrentHashMap<>();

    /** Written while the encodings are guarded. */
    private volatile long memoryBytes;

    private FetchedChunk(Read.Records read, KnownSchemas schemas, long[] offsets) {
        this.partition = read.partition();
        this.schemas = schemas;
        this.batches = read.fetched().batches();
        var header = new BatchHeader();
        int at = batches.position();
        while (header.wrapIfWhole(batches, at)) {
            at += header.sizeInBytes();
        }
        this.batchesEnd = at;
        this.offsets = offsets;
        this.firstOffset = read.fromOffset();
        this.nextOffset = read.nextOffset();
        this.endOffset = read.fetched().endOffset();
        this.memoryBytes = batches.capacity() + 8L * offsets.length;
    }

    /**
     * Verifies the batches and indexes their records.
     *
     * @param schemas that the records may have
     */
    public static FetchedChunk of(Read.Records read, KnownSchemas schemas)
            throws CorruptBatchException {
        LongStream.Builder offsets = LongStream.builder();
        read.forEach(record -> {
            offsets.add(record.offset());
            return true;
        });
        return new FetchedChunk(read, schemas, offsets.build().toArray());
    }

    public TopicPartition partition() {
        return partition;
    }

    public int recordCount() {
        return offsets.length;
    }

    public long offset(int record) {
        return offsets[record];
    }

    /** The offset of that record, or that behind the chunk when it has no such record. */
    long offsetOrEnd(int record) {
        return record < offsets.length ? offsets[record] : nextOffset;
    }

    boolean covers(TopicPartition asked, long offset) {
        return offset >= firstOffset && offset < nextOffset && asked.equals(partition);
    }

    /** The offset that was asked for; there is nothing between it and the first record. */
    public long firstOffset() {
        return firstOffset;
    }

    /** The offset after everything that the chunk covers. */
    public long nextOffset() {
        return nextOffset;
    }

    /** Up to where there was something to read at the time of the fetch. */
    public long endOffset() {
        return endOffset;
    }

    /** How much was fetched. */
    public int weightBytes() {
        return batchesEnd - batches.position();
    }

    /** The memory of everything that is kept, with what was worked out for subscribers. */
    long memoryBytes() {
        return memoryBytes;
    }

    /** The first record that is not below the offset; the count when there is none. */
    public int recordAt(long offset) {
        int found = Arrays.binarySearch(offsets, offset);
        return found >= 0 ? found : -found - 1;
    }

    public EncodedRecords encoded(Encoding encoding) throws CorruptBatchException {
        EncodedRecords known = encodings.get(encoding);
        if (known == null) {
            // Guarded, so that a thousand subscribers that wake together encode once.
            synchronized (encodings) {
                known = encodings.get(encoding);
                if (known == null) {
                    known = encode(encoding);
                    if (encodings.size() < CACHED_MAX) {
                        encodings.put(encoding, known);
                        // Whole batches are the fetched bytes themselves.
                        boolean isFetched = encoding.framing() == Framing.BATCHES;
                        memoryBytes += isFetched ? 0 : known.bytes().length;
                        memoryBytes += 4L * offsets.length;
                    }
                }
            }
        }
        return known;
    }

    /** Which records pass the filter. */
    public BitSet matching(RecordFilter filter) throws CorruptBatchException {
        BitSet known = matches.get(filter);
        if (known == null) {
            var passing = new BitSet(offsets.length);
            RecordMatcher matcher = filter.matcher(schemas);
            walk((index, reader) -> passing.set(index, matcher.matches(reader)));
            known = passing;
            if (matches.size() < CACHED_MAX) {
                matches.put(filter, known);
            }
        }
        return known;
    }

    private EncodedRecords encode(Encoding encoding) throws CorruptBatchException {
        if (encoding.framing() == Framing.BATCHES) {
            return wholeBatches();
        }
        var out = new JsonBytes(weightBytes() + 160 * offsets.length + 16);
        var encoder = new RecordEncoder(encoding, partition, schemas, out);
        int[] ends = new int[offsets.length];
        walk((index, reader) -> {
            encoder.encode(reader);
            ends[index] = out.size();
        });
        return new EncodedRecords(out.toByteArray(), 0, ends, offsets.length);
    }

    /**
     * Encodes records for one reader, which can take the bytes after each record. So highly
     * compressed records need not fit into memory together.
     */
    public void encode(Encoding encoding, int from, int to, JsonBytes out, Runnable afterEach)
            throws CorruptBatchException {
        var encoder = new RecordEncoder(encoding, partition, schemas, out);
        walk((index, reader) -> {
            if (index >= from && index < to) {
                encoder.encode(reader);
                afterEach.run();
            }
        });
    }

    /**
     * The fetched bytes themselves. Markers between two batches go with the second, and what lies
     * before the first record or behind the last one is left out.
     */
    private EncodedRecords wholeBatches() {
        ByteBuffer stored = batches.hasArray() ? batches : copy(batches);
        int shift = stored.arrayOffset() + stored.position() - batches.position();
        var header = new BatchHeader();
        int[] ends = new int[offsets.length];
        int begin = 0;
        int end = 0;
        int index = 0;
        for (int at = batches.position(); at < batchesEnd; at += header.sizeInBytes()) {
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
        return new EncodedRecords(stored.array(), begin, ends, offsets.length);
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    /** Shows each record of the chunk with its index. */
    public void walk(RecordVisitor visitor) throws CorruptBatchException {
        var header = new BatchHeader();
        int index = 0;
        try (var reader = Read.newReader()) {
            for (int at = batches.position(); at < batchesEnd; at += header.sizeInBytes()) {
                header.wrap(batches, at);
                if (header.isControl() || header.lastOffset() < firstOffset) {
                    continue;
                }
                reader.open(batches, at);
                while (reader.next()) {
                    if (reader.offset() >= firstOffset) {
                        visitor.visit(index++, reader);
                    }
                }
            }
        }
    }

    /** Sees one record; the reader stands on it. */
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

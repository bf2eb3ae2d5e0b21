package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.produce.NewRecord;
import java.util.ArrayList;
import java.util.List;

/** The records of a fully received text. Only the next lines are on the heap. */
final class HeldLines implements RecordSource {

    private static final int PORTION_BYTES = 256 * 1024;

    /** Covers the lines, the records parsed from them, their batch, and its copy. */
    private static final int HEAP_PER_BYTE = 5;

    private final HeldBytes text;
    private final NdjsonLines lines;
    private final long nowMs;
    private long at;
    private long end;
    private boolean hasRecords;

    /**
     * @param lines must not have read anything yet
     * @throws ProblemException if the text is empty
     */
    HeldLines(HeldBytes text, NdjsonLines lines, long nowMs) {
        this.text = text;
        this.lines = lines;
        this.nowMs = nowMs;
        this.end = endOfPortion();
        if (text.size() == 0) {
            throw noLine();
        }
    }

    private static ProblemException noLine() {
        return new ProblemException(
                Problem.badRequest("the body is empty: send one record per line"));
    }

    @Override
    public boolean hasNext() {
        return at < text.size();
    }

    @Override
    public long nextHeapBytes() {
        return HEAP_PER_BYTE * (end - at);
    }

    @Override
    public List<NewRecord> next() {
        byte[] portion = new byte[Math.toIntExact(end - at)];
        text.copy(at, portion, 0, portion.length);
        List<NewRecord> records = new ArrayList<>();
        at += lines.read(portion, 0, portion.length, nowMs, records, PORTION_RECORDS);
        Problem problem = lines.takeProblem();
        if (problem != null) {
            throw new ProblemException(problem);
        }
        hasRecords |= !records.isEmpty();
        end = endOfPortion();
        if (!hasNext() && !hasRecords) {
            throw noLine();
        }
        return records;
    }

    /**
     * The position after the last record that ends within a portion; a longer record is a portion
     * by itself.
     */
    private long endOfPortion() {
        long full = Math.min(text.size(), at + PORTION_BYTES);
        long split = full;
        while (split < text.size() && split > at && !lines.isRecordBoundary(text, split)) {
            split--;
        }
        if (split > at) {
            return split;
        }
        split = full;
        while (split < text.size() && !lines.isRecordBoundary(text, split)) {
            split++;
        }
        return split;
    }
}

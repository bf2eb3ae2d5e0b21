package io.taffrail.broker.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The start offset of each leader epoch, which lets a follower find where its log diverged from the
 * leader's (KIP-101, KIP-279). Immutable: readers get it with the view, and the sync thread writes
 * it while appends continue.
 *
 * <p>Stored in {@code leader-epoch-checkpoint} as lines of {@code epoch startOffset}. The file is
 * synced before the records of a new epoch count as durable; epochs after the recovery point are
 * read from the batches. The first line also holds the log start offset.
 */
public final class LeaderEpochs {

    public static final LeaderEpochs EMPTY = new LeaderEpochs(new int[0], new long[0]);

    private final int[] epochs;
    private final long[] startOffsets;

    private LeaderEpochs(int[] epochs, long[] startOffsets) {
        this.epochs = epochs;
        this.startOffsets = startOffsets;
    }

    /** An epoch and the first offset after it. */
    public record EpochEnd(int epoch, long endOffset) {}

    /** The newest epoch, or -1 when no record was written yet. */
    public int latest() {
        return epochs.length == 0 ? -1 : epochs[epochs.length - 1];
    }

    /** Where the oldest known epoch starts, or 0 when none is known. */
    public long startOffset() {
        return startOffsets.length == 0 ? 0 : startOffsets[0];
    }

    /** Whether the epoch of every record between the offsets is known. */
    public boolean covers(long fromOffset, long endOffset) {
        return fromOffset >= endOffset || epochs.length > 0 && startOffsets[0] <= fromOffset;
    }

    public int size() {
        return epochs.length;
    }

    /** The epoch that wrote the record at the offset, or -1 when that is not known. */
    public int epochOf(long offset) {
        for (int i = epochs.length - 1; i >= 0; i--) {
            if (startOffsets[i] <= offset) {
                return epochs[i];
            }
        }
        return -1;
    }

    /**
     * The largest epoch not above the requested one, and its end offset. Returns (-1, -1) if this
     * log has no such epoch, or if the requested epoch is newer than all, because its end is
     * unknown.
     *
     * @param logEndOffset the current end of the newest epoch
     */
    public EpochEnd endOffsetFor(int epoch, long logEndOffset) {
        if (epoch == latest() && epoch >= 0) {
            return new EpochEnd(epoch, logEndOffset);
        }
        if (epochs.length == 0 || epoch < 0 || epoch > latest()) {
            return new EpochEnd(-1, -1);
        }
        if (epoch < epochs[0]) {
            // Older than all known epochs: the follower must truncate to the start of this log.
            return new EpochEnd(epoch, startOffsets[0]);
        }
        int slot = epochs.length - 1;
        while (epochs[slot] > epoch) {
            slot--;
        }
        return new EpochEnd(epochs[slot], startOffsets[slot + 1]);
    }

    /** Adds an epoch that starts at this offset. Conflicting entries are dropped. */
    public LeaderEpochs with(int epoch, long startOffset) {
        if (epoch < 0 || epoch == latest()) {
            return this;
        }
        int kept = epochs.length;
        while (kept > 0 && (startOffsets[kept - 1] >= startOffset || epochs[kept - 1] >= epoch)) {
            kept--;
        }
        int[] newEpochs = Arrays.copyOf(epochs, kept + 1);
        long[] newOffsets = Arrays.copyOf(startOffsets, kept + 1);
        newEpochs[kept] = epoch;
        newOffsets[kept] = startOffset;
        return new LeaderEpochs(newEpochs, newOffsets);
    }

    /** Without the epochs that start at or after the offset. */
    public LeaderEpochs truncatedTo(long endOffset) {
        int kept = epochs.length;
        while (kept > 0 && startOffsets[kept - 1] >= endOffset) {
            kept--;
        }
        return kept == epochs.length
                ? this
                : new LeaderEpochs(Arrays.copyOf(epochs, kept), Arrays.copyOf(startOffsets, kept));
    }

    public boolean isSameAs(LeaderEpochs other) {
        return Arrays.equals(epochs, other.epochs)
                && Arrays.equals(startOffsets, other.startOffsets);
    }

    /**
     * Without the epochs that end at or before the offset; the epoch that contains it starts there.
     */
    public LeaderEpochs startingAt(long startOffset) {
        int first = 0;
        while (first + 1 < epochs.length && startOffsets[first + 1] <= startOffset) {
            first++;
        }
        if (epochs.length == 0 || startOffsets[first] >= startOffset && first == 0) {
            return this;
        }
        int[] newEpochs = Arrays.copyOfRange(epochs, first, epochs.length);
        long[] newOffsets = Arrays.copyOfRange(startOffsets, first, epochs.length);
        newOffsets[0] = Math.max(newOffsets[0], startOffset);
        return new LeaderEpochs(newEpochs, newOffsets);
    }

    public List<String> toLines() {
        var lines = new ArrayList<String>(epochs.length);
        for (int i = 0; i < epochs.length; i++) {
            lines.add(epochs[i] + " " + startOffsets[i]);
        }
        return lines;
    }

    public static LeaderEpochs fromLines(List<String> lines) throws IOException {
        LeaderEpochs read = EMPTY;
        for (String line : lines) {
            String[] fields = line.split(" ", -1);
            try {
                read = read.with(Integer.parseInt(fields[0]), Long.parseLong(fields[1]));
            } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
                throw new IOException("line '" + line + "' is not 'epoch startOffset'", e);
            }
        }
        return read;
    }

    @Override
    public String toString() {
        return toLines().toString();
    }
}

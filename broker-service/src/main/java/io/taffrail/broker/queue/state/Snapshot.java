package io.taffrail.broker.queue.state;

import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a share-partition; see docs/formats/share-group-state.md.
 *
 * @param frontier every offset before it is finished unless {@code unfinished} lists it, or it is
 *     in one of the {@code backlogs}
 * @param epochs the latest leader epochs of the records before the frontier, newest first
 */
public record Snapshot(
        long writtenMs,
        long frontier,
        List<EpochStart> epochs,
        Totals totals,
        List<Unfinished> unfinished,
        List<KeyBacklog> backlogs) {

    private static final int VERSION_PLAIN = 0;
    private static final int VERSION_WITH_BACKLOGS = 1;
    private static final int EPOCHS_MAX = 8;

    /** Keeps a snapshot within one batch. Reasons beyond it are not stored. */
    private static final int REASON_CHARS_MAX = 32 * 1024;

    /** A retry can last for many writes, and its next failure has a reason again. */
    private static final int RETRY_REASON_CHARS_MAX = 2 * 1024;

    private static final int IS_DELAYED = 1;
    private static final int IS_ARCHIVING = 2;
    private static final int HAS_REASON = 4;
    private static final int IS_IN_ORDER = 8;

    public record EpochStart(int epoch, long startOffset) {}

    /**
     * The records of a key from an offset to the frontier.
     *
     * @param key the upper half of its hash
     */
    public record KeyBacklog(long key, long startOffset, long records) {}

    /**
     * @param delayMs from {@link Snapshot#writtenMs} until the records are due
     * @param isInOrder whether they can join the backlogs of their keys
     */
    public record Unfinished(
            long first,
            long last,
            int deliveries,
            long delayMs,
            boolean isArchiving,
            boolean isInOrder,
            @Nullable String reason) {}

    public static Snapshot startingAt(long offset, LeaderEpochs log, long nowMs) {
        return new Snapshot(
                nowMs, offset, epochsBefore(offset, log), Totals.NONE, List.of(), List.of());
    }

    /** This state, except that no record from the offset on is finished. */
    public Snapshot before(long offset) {
        return new Snapshot(
                writtenMs, Math.min(frontier, offset), epochs, totals, unfinished, backlogs);
    }

    static List<EpochStart> epochsBefore(long frontier, LeaderEpochs log) {
        List<EpochStart> found = new ArrayList<>();
        long end = frontier;
        for (int epoch = log.epochOf(end - 1);
                epoch >= 0 && found.size() < EPOCHS_MAX;
                epoch = log.epochOf(end - 1)) {
            end =
                    epoch == 0
                            ? log.startOffset()
                            : log.endOffsetFor(epoch - 1, frontier).endOffset();
            found.add(new EpochStart(epoch, end));
        }
        return found;
    }

    /** The offset up to which the log still has the records that this state refers to. */
    long validEnd(LeaderEpochs log, long logEndOffset) {
        long end = Math.min(frontier, logEndOffset);
        for (EpochStart each : epochs) {
            LeaderEpochs.EpochEnd found = log.endOffsetFor(each.epoch, logEndOffset);
            if (found.epoch() == each.epoch) {
                return Math.min(end, found.endOffset());
            }
            end = Math.min(end, each.startOffset);
        }
        return end;
    }

    public byte[] toBytes() {
        var out = new FieldWriter();
        out.u8(backlogs.isEmpty() ? VERSION_PLAIN : VERSION_WITH_BACKLOGS);
        out.number(writtenMs);
        out.number(frontier);
        out.list(
                epochs,
                each -> {
                    out.number(each.epoch);
                    out.number(each.startOffset);
                });
        LongStream.of(
                        totals.accepted(),
                        totals.deadLettered(),
                        totals.discarded(),
                        totals.lostOffsets())
                .forEach(out::number);
        out.number(unfinished.size());
        long end = 0;
        int reasonChars = 0;
        for (Unfinished each : unfinished) {
            int charsMax = each.isArchiving ? REASON_CHARS_MAX : RETRY_REASON_CHARS_MAX;
            String reason = reasonChars < charsMax ? each.reason : null;
            reasonChars += reason == null ? 0 : reason.length() + 2;
            out.number(each.first - end);
            out.number(each.last - each.first);
            out.number(each.deliveries);
            out.u8(
                    (each.delayMs > 0 ? IS_DELAYED : 0)
                            | (each.isArchiving ? IS_ARCHIVING : 0)
                            | (reason != null ? HAS_REASON : 0)
                            | (each.isInOrder ? IS_IN_ORDER : 0));
            if (each.delayMs > 0) {
                out.number(each.delayMs);
            }
            if (reason != null) {
                out.text(reason);
            }
            end = each.last + 1;
        }
        if (!backlogs.isEmpty()) {
            writeBacklogs(out);
        }
        return out.toBytes();
    }

    private void writeBacklogs(FieldWriter out) {
        out.number(backlogs.size());
        long start = 0;
        for (KeyBacklog each : backlogs) {
            out.fixed64(each.key);
            out.number(each.startOffset - start);
            out.number(each.records);
            start = each.startOffset;
        }
    }

    private static List<KeyBacklog> backlogs(FieldReader in) {
        List<KeyBacklog> all = new ArrayList<>();
        long start = 0;
        for (int left = in.integer(); left > 0; left--) {
            long key = in.fixed64();
            start += in.number();
            all.add(new KeyBacklog(key, start, in.number()));
        }
        return all;
    }

    /**
     * @throws UnreadableMetadata if the bytes are damaged or of a later version
     */
    public static Snapshot of(byte[] bytes) {
        var in = new FieldReader(ByteBuffer.wrap(bytes));
        int version = in.u8();
        if (version > VERSION_WITH_BACKLOGS) {
            throw new UnreadableMetadata(
                    "share group state of version "
                            + version
                            + " is not supported: upgrade this broker");
        }
        var read =
                new Snapshot(
                        in.number(),
                        in.number(),
                        in.list(() -> new EpochStart(in.integer(), in.number())),
                        new Totals(in.number(), in.number(), in.number(), in.number()),
                        unfinished(in),
                        version == VERSION_WITH_BACKLOGS ? backlogs(in) : List.of());
        in.end();
        return read;
    }

    private static List<Unfinished> unfinished(FieldReader in) {
        List<Unfinished> all = new ArrayList<>();
        long end = 0;
        for (int left = in.integer(); left > 0; left--) {
            long first = end + in.number();
            end = first + in.number() + 1;
            int deliveries = in.integer();
            int flags = in.u8();
            all.add(
                    new Unfinished(
                            first,
                            end - 1,
                            deliveries,
                            (flags & IS_DELAYED) != 0 ? in.number() : 0,
                            (flags & IS_ARCHIVING) != 0,
                            (flags & IS_IN_ORDER) != 0,
                            (flags & HAS_REASON) != 0 ? in.text() : null));
        }
        return all;
    }
}

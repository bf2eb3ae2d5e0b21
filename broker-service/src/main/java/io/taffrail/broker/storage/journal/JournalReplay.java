package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.journal.JournalFrame.Entry.Tail;
import io.taffrail.broker.storage.volume.Volume;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.disk.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Restores the data in a {@link Journal} to the segments, after a crash and before any log is
 * opened. Data that the segments already have is overwritten with identical bytes.
 *
 * <p>A damaged frame costs only its own tails, and the later ones of a segment that lacks them.
 * Adjacent damaged frames also cancel all earlier ones, because they may have been both copies of a
 * discard entry: replaying a truncated log would mix two histories undetectably.
 */
public final class JournalReplay {

    /** Limits the frames that are held in memory, and the size of one write. */
    private static final int PENDING_BYTES_MAX = 8 << 20;

    /**
     * The result of a replay.
     *
     * @param frames the number of required frames
     * @param bytes the bytes written to segments
     * @param damage a description of what is missing, or null
     * @param isLastIncomplete whether a later frame was begun, and is incomplete or damaged
     */
    public record Replayed(
            int frames, long bytes, @Nullable String damage, boolean isLastIncomplete) {
        public static final Replayed NOTHING = new Replayed(0, 0, null, false);
    }

    private record Found(JournalFrame.Header header, AppendFile file, long position) {}

    private final Volume disk;
    private final Path directory;
    private final Predicate<String> isLog;
    private final List<AppendFile> files = new ArrayList<>();
    private final Set<Path> segments = new LinkedHashSet<>();

    /** Adjacent tails of each log: a write for each small tail would make recovery slow. */
    private final Map<String, List<Tail>> pending = new LinkedHashMap<>();

    /** The sequences in the headers of frames whose checksum does not match. */
    private final Set<Long> invalidSequences = new HashSet<>();

    private long bytes;
    private @Nullable String damage;

    /**
     * @param directory the log directory
     * @param isLog whether a directory of that name holds a log that is to be kept
     */
    public JournalReplay(Volume disk, Path directory, Predicate<String> isLog) {
        this.disk = disk;
        this.directory = directory;
        this.isLog = isLog;
    }

    public Replayed replay() throws IOException {
        try {
            return applyFrames(
                    findFrames(), LastFrame.read(disk, directory.resolve(Journal.DIRECTORY)));
        } finally {
            for (AppendFile file : files) {
                file.close();
            }
        }
    }

    /**
     * @param written a frame that is known to have been complete, or 0
     */
    private Replayed applyFrames(TreeMap<Long, Found> frames, long written) throws IOException {
        long last = Math.max(written, frames.isEmpty() ? 0 : frames.lastKey());
        long oldest = frames.isEmpty() ? 1 : frames.lastEntry().getValue().header().oldest();
        frames.headMap(oldest).clear();
        long missing = last - oldest + 1 - frames.size();
        if (missing > 0) {
            damage =
                    ("%d of the %d required frames are damaged: their data is lost on this broker unless the"
                                    + " segments contain it")
                            .formatted(missing, last - oldest + 1);
            frames.headMap(afterLastLongGap(frames.keySet(), last)).clear();
        }
        Map<String, Long> forgottenAt = forgottenAt(frames.values());
        int pendingBytes = 0;
        for (Found frame : frames.values()) {
            long sequence = frame.header().sequence();
            for (JournalFrame.Entry entry : entriesOf(frame)) {
                if (entry instanceof Tail tail
                        && sequence > forgottenAt.getOrDefault(tail.log(), 0L)) {
                    collect(tail);
                }
            }
            pendingBytes += frame.header().sizeBytes();
            if (pendingBytes >= PENDING_BYTES_MAX) {
                restorePending();
                pendingBytes = 0;
            }
        }
        restorePending();
        makeDurable();
        // Their logs may never be opened again.
        segments.forEach(disk::releasePreallocated);
        return new Replayed(frames.size(), bytes, damage, invalidSequences.contains(last + 1));
    }

    private static long afterLastLongGap(Set<Long> sequences, long last) {
        long first = 0;
        long previous = 0;
        for (long sequence : sequences) {
            first = sequence - previous > 2 ? sequence : first;
            previous = sequence;
        }
        // A missing last frame is known from LastFrame, which never names a discard entry.
        return last - previous > 2 ? last : first;
    }

    private void collect(Tail tail) throws IOException {
        List<Tail> adjacent = pending.computeIfAbsent(tail.log(), _ -> new ArrayList<>());
        if (!adjacent.isEmpty() && !tail.follows(adjacent.getLast())) {
            restore(joined(adjacent));
            adjacent.clear();
        }
        adjacent.add(tail);
    }

    private void restorePending() throws IOException {
        for (List<Tail> adjacent : pending.values()) {
            restore(joined(adjacent));
        }
        pending.clear();
    }

    private static Tail joined(List<Tail> adjacent) {
        ByteBuffer all =
                ByteBuffer.allocate(
                        adjacent.stream().mapToInt(each -> each.bytes().remaining()).sum());
        adjacent.forEach(each -> all.put(each.bytes().duplicate()));
        Tail first = adjacent.getFirst();
        return new Tail(first.log(), first.segmentBaseOffset(), first.position(), all.flip());
    }

    /** Writing all segments first lets their syncs share one commit of the file system. */
    private void makeDurable() throws IOException {
        var written = new ArrayList<Path>();
        for (Path path : segments) {
            try (AppendFile segment = disk.open(path)) {
                if (disk.writeOut(path, 0, Math.clamp(segment.size(), 0, Integer.MAX_VALUE))) {
                    written.add(path);
                } else {
                    segment.sync();
                }
            }
        }
        for (Path path : written) {
            try (AppendFile segment = disk.open(path)) {
                segment.sync();
            }
        }
    }

    /** All frames by sequence. */
    private TreeMap<Long, Found> findFrames() throws IOException {
        var frames = new TreeMap<Long, Found>();
        Path path = directory.resolve(Journal.DIRECTORY);
        for (String name : disk.list(path)) {
            UUID journal = Journal.idOf(name);
            if (journal != null) {
                AppendFile file = disk.open(path.resolve(name));
                files.add(file);
                findFrames(journal, file, frames);
            }
        }
        return frames;
    }

    private void findFrames(UUID journal, AppendFile file, Map<Long, Found> frames)
            throws IOException {
        long sizeBytes = file.size();
        ByteBuffer start = ByteBuffer.allocate(JournalFrame.HEADER_BYTES);
        long at = 0;
        while (at + JournalFrame.HEADER_BYTES <= sizeBytes) {
            file.read(start.clear(), at);
            int frameBytes = JournalFrame.sizeFrom(start.flip());
            var frame = new Found(JournalFrame.headerOf(start.clear()), file, at);
            boolean isOwn = frame.header().journal().equals(journal);
            if (isOwn
                    && frameBytes > 0
                    && at + frameBytes <= sizeBytes
                    && JournalFrame.isIntact(read(frame))) {
                frames.put(frame.header().sequence(), frame);
                at += frameBytes;
            } else {
                if (isOwn) {
                    invalidSequences.add(frame.header().sequence());
                }
                at += JournalFrame.ALIGNMENT;
            }
        }
    }

    private static ByteBuffer read(Found frame) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(frame.header().sizeBytes());
        frame.file().read(bytes, frame.position());
        return bytes.flip();
    }

    private static List<JournalFrame.Entry> entriesOf(Found frame) throws IOException {
        ByteBuffer bytes = read(frame);
        if (!JournalFrame.isIntact(bytes)) {
            throw new IOException(frame.file().path() + " returns different bytes on each read");
        }
        return JournalFrame.entriesOf(bytes);
    }

    /** The sequence of each log's last discard entry. */
    private static Map<String, Long> forgottenAt(Iterable<Found> frames) throws IOException {
        var forgottenAt = new HashMap<String, Long>();
        for (Found frame : frames) {
            for (JournalFrame.Entry entry : entriesOf(frame)) {
                if (entry instanceof JournalFrame.Entry.Forget) {
                    forgottenAt.put(entry.log(), frame.header().sequence());
                }
            }
        }
        return forgottenAt;
    }

    private void restore(Tail tail) throws IOException {
        Path path =
                LogFiles.path(
                        directory.resolve(tail.log()), tail.segmentBaseOffset(), LogFiles.LOG);
        // Retention may have removed the segment, or the log was deleted.
        if (segments.contains(path) || isLog.test(tail.log()) && disk.exists(path)) {
            segments.add(path);
            try (AppendFile segment = disk.openForRecords(path)) {
                write(tail, segment);
            } catch (DiskFullException e) {
                if (e.isOutOfDescriptors() || !disk.releaseReserve()) {
                    throw e;
                }
                restore(tail);
            }
        }
    }

    private void write(Tail tail, AppendFile segment) throws IOException {
        long sizeBytes = segment.size();
        if (tail.position() > sizeBytes) {
            String hole =
                    "%s ends at %d, but the journal continues at %d"
                            .formatted(segment.path(), sizeBytes, tail.position());
            damage = damage == null ? hole : damage;
            return;
        }
        bytes += tail.bytes().remaining();
        int over = (int) Math.min(sizeBytes - tail.position(), tail.bytes().remaining());
        if (over > 0) {
            overwrite(segment, tail.bytes().slice(0, over), tail.position());
        }
        segment.append(tail.bytes().slice(over, tail.bytes().remaining() - over));
    }

    /**
     * Even identical bytes are written, since after a failed sync only the page cache may have
     * them.
     */
    private static void overwrite(AppendFile segment, ByteBuffer bytes, long position)
            throws IOException {
        try {
            segment.overwrite(bytes.duplicate(), position);
        } catch (DiskFullException copyOnWrite) {
            ByteBuffer present = ByteBuffer.allocate(bytes.remaining());
            segment.read(present, position);
            if (!present.flip().equals(bytes)) {
                throw copyOnWrite;
            }
        }
    }
}

package io.taffrail.kernel.mirror;

import io.taffrail.kernel.config.StateTopicConfigs;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a mirror last reported about one topic: a record of {@link #TOPIC}, whose key is the id of
 * the topic in the target cluster (docs/formats/mirror.md). The command line and the gateways
 * derive the lag from it with the same functions.
 *
 * @param reportedMs when the mirror wrote this status, by its own clock
 * @param partitions in the order of their numbers, from 0
 */
public record MirrorStatus(long reportedMs, List<Partition> partitions) {

    /** Only a super user can write to it, with ordinary Produce requests to partition 0. */
    public static final String TOPIC = StateTopics.MIRROR_STATUS;

    /** These and up to three replicas are the defaults of a CreateTopics request for it. */
    public static final int TOPIC_PARTITIONS = 1;

    public static final Map<String, String> TOPIC_SETTINGS = StateTopicConfigs.OF_MIRROR_STATUS;

    /** How often a running mirror reports each topic, even if it cannot reach the source. */
    public static final long REPORT_INTERVAL_MS = 2_000;

    /** A mirror that has not reported for this long has stopped. */
    public static final long STOPPED_AFTER_MS = 30_000;

    /** An offset, a time or an epoch that is not known yet. */
    public static final int UNKNOWN = -1;

    private static final long OVERDUE_AFTER_MS = 3 * REPORT_INTERVAL_MS;
    private static final int VERSION = 0;

    /**
     * @param sourceEndOffset the source's last stable offset when it was last read, or unknown
     * @param copiedEndOffset the offset before which everything is copied, or unknown
     * @param copiedUpToMs every record that the source had committed at this time is copied; or
     *     unknown
     * @param lastEpoch the source's leader epoch of the last copied batch, or unknown
     * @param lastCrc the checksum of that batch in the source
     */
    public record Partition(
            long sourceEndOffset,
            long copiedEndOffset,
            long copiedUpToMs,
            int lastEpoch,
            int lastCrc,
            @Nullable Problem problem) {

        public static final Partition NOT_KNOWN =
                new Partition(UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, 0, null);

        /** The offsets that were still to be copied at the time of the report. */
        public OptionalLong lagRecords() {
            return sourceEndOffset < 0 || copiedEndOffset < 0
                    ? OptionalLong.empty()
                    : OptionalLong.of(Math.max(0, sourceEndOffset - copiedEndOffset));
        }
    }

    /**
     * @param text a sentence for the operator; shortened, so that the status fits into a record
     * @param sinceMs when it was found, or unknown
     */
    public record Problem(Kind kind, String text, long sinceMs) {

        private static final int TEXT_LENGTH_MAX = 500;

        /** Stored by position: add new kinds at the end. */
        public enum Kind {
            OTHER,
            GAP,
            DIVERGENCE,
            SOURCE_RECREATED,
            SOURCE_DELETED
        }

        public Problem(Kind kind, String text) {
            this(kind, text, UNKNOWN);
        }

        public Problem {
            text = text.length() > TEXT_LENGTH_MAX ? text.substring(0, TEXT_LENGTH_MAX) : text;
        }
    }

    public MirrorStatus {
        partitions = List.copyOf(partitions);
    }

    public boolean isStopped(long nowMs) {
        return nowMs - reportedMs > STOPPED_AFTER_MS;
    }

    public boolean hasProblem() {
        return partitions.stream().anyMatch(each -> each.problem() != null);
    }

    /** The sum over the partitions; empty unless it is known for all. */
    public OptionalLong lagRecords() {
        List<OptionalLong> lags = partitions.stream().map(Partition::lagRecords).toList();
        return areKnown(lags)
                ? OptionalLong.of(lags.stream().mapToLong(OptionalLong::getAsLong).sum())
                : OptionalLong.empty();
    }

    /** The maximum over the partitions; empty unless it is known for all. */
    public OptionalLong lagMs(long nowMs) {
        List<OptionalLong> lags = partitions.stream().map(each -> lagMs(each, nowMs)).toList();
        return areKnown(lags)
                ? lags.stream().mapToLong(OptionalLong::getAsLong).max()
                : OptionalLong.empty();
    }

    /**
     * How far the copy of one of the partitions is behind: at the time of the report, or now if the
     * next report is overdue. It therefore keeps growing after the mirror has stopped.
     */
    public OptionalLong lagMs(Partition partition, long nowMs) {
        long atMs = nowMs - reportedMs > OVERDUE_AFTER_MS ? nowMs : reportedMs;
        return partition.copiedUpToMs() < 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, atMs - partition.copiedUpToMs()));
    }

    private static boolean areKnown(List<OptionalLong> lags) {
        return !lags.isEmpty() && lags.stream().allMatch(OptionalLong::isPresent);
    }

    public static byte[] key(UUID topicId) {
        var out = new FieldWriter();
        out.uuid(topicId);
        return out.toBytes();
    }

    /** The topic id in a key; null for a key of another kind, which readers skip. */
    public static @Nullable UUID topicId(ByteBuffer key) {
        return key.remaining() == 16 ? new FieldReader(key.duplicate()).uuid() : null;
    }

    public byte[] encode() {
        var out = new FieldWriter();
        out.u8(VERSION);
        out.number(reportedMs);
        out.list(partitions, partition -> encode(partition, out));
        return out.toBytes();
    }

    private static void encode(Partition partition, FieldWriter out) {
        out.number(partition.sourceEndOffset());
        out.number(partition.copiedEndOffset());
        out.number(partition.copiedUpToMs());
        out.number(partition.lastEpoch());
        out.number(partition.lastCrc());
        Problem problem = partition.problem();
        out.bool(problem != null);
        if (problem != null) {
            out.u8(List.of(Problem.Kind.values()).indexOf(problem.kind()));
            out.text(problem.text());
            out.number(problem.sinceMs());
        }
    }

    /**
     * Ignores bytes after the last field, so that a later release can append fields.
     *
     * @throws UnreadableMetadata if the value is damaged, or has a later version
     */
    public static MirrorStatus decode(ByteBuffer value) {
        var in = new FieldReader(value.duplicate());
        int version = in.u8();
        if (version != VERSION) {
            throw new UnreadableMetadata(
                    "the mirror's status has version %d, but this release reads only %d: upgrade it"
                            .formatted(version, VERSION));
        }
        long reportedMs = in.number();
        return new MirrorStatus(reportedMs, in.list(() -> decodePartition(in)));
    }

    private static Partition decodePartition(FieldReader in) {
        return new Partition(
                in.number(),
                in.number(),
                in.number(),
                in.integer(),
                in.integer(),
                in.bool() ? new Problem(kind(in.u8()), in.text(), in.number()) : null);
    }

    private static Problem.Kind kind(int position) {
        Problem.Kind[] kinds = Problem.Kind.values();
        return position < kinds.length ? kinds[position] : Problem.Kind.OTHER;
    }
}

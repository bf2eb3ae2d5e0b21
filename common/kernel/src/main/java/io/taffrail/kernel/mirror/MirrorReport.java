package io.taffrail.kernel.mirror;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What one mirror last reported about everything except its partitions: a record of {@link
 * MirrorStatus#TOPIC} (docs/formats/mirror.md). It applies while one of its topics is mirrored.
 *
 * @param source the source's bootstrap servers
 * @param topicIds the topics that the mirror copies, by their ids in the target
 * @param parts one for each kind that it copies
 */
public record MirrorReport(
        long reportedMs, long startedMs, String source, List<UUID> topicIds, List<Part> parts) {

    private static final int KEY_TYPE = 1;
    private static final int KEY_BYTES = 17;
    private static final int VERSION = 0;

    /** Stored by position: add new kinds at the end. */
    public enum Kind {
        RECORDS("records"),
        GROUPS("group offsets"),
        QUEUES("queues"),
        SCHEMAS("schemas"),
        ACCESS("access control"),
        IDEMPOTENCY_KEYS("idempotency keys"),
        ERASURES("erasures");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** As in a sentence. */
        public String text() {
            return text;
        }

        /** As in JSON and in labels. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether the statuses of topics determine how current it is. */
        public boolean isInTopics() {
            return this == RECORDS || this == SCHEMAS;
        }
    }

    /**
     * @param copiedUpToMs everything that the source had at this time is copied; or unknown
     * @param problems sentences that name what is not copied; shortened to fit into a record
     */
    public record Part(Kind kind, long copiedUpToMs, List<String> problems) {

        private static final int PROBLEMS_MAX = 20;
        private static final int TEXT_LENGTH_MAX = 500;

        public Part {
            List<String> kept = new ArrayList<>();
            for (String each : problems.subList(0, Math.min(problems.size(), PROBLEMS_MAX))) {
                kept.add(each.substring(0, Math.min(each.length(), TEXT_LENGTH_MAX)));
            }
            if (problems.size() > PROBLEMS_MAX) {
                kept.set(
                        PROBLEMS_MAX - 1,
                        "The mirror's log names %d more problems."
                                .formatted(problems.size() - PROBLEMS_MAX + 1));
            }
            problems = List.copyOf(kept);
        }
    }

    public MirrorReport {
        topicIds = List.copyOf(topicIds);
        parts = List.copyOf(parts);
    }

    public Optional<Part> part(Kind kind) {
        return parts.stream().filter(each -> each.kind() == kind).findFirst();
    }

    /**
     * @param mirrorId the same for all mirrors that copy the same topics of the same source
     */
    public static byte[] key(UUID mirrorId) {
        var out = new FieldWriter();
        out.u8(KEY_TYPE);
        out.uuid(mirrorId);
        return out.toBytes();
    }

    /** Null for a key of another kind. */
    public static @Nullable UUID mirrorId(ByteBuffer key) {
        var in = new FieldReader(key.duplicate());
        return key.remaining() == KEY_BYTES && in.u8() == KEY_TYPE ? in.uuid() : null;
    }

    public byte[] encode() {
        var out = new FieldWriter();
        out.u8(VERSION);
        out.number(reportedMs);
        out.number(startedMs);
        out.text(source);
        out.list(topicIds, out::uuid);
        out.list(
                parts,
                part -> {
                    out.u8(List.of(Kind.values()).indexOf(part.kind()));
                    out.number(part.copiedUpToMs());
                    out.list(part.problems(), out::text);
                });
        return out.toBytes();
    }

    /**
     * Ignores bytes after the last field, so that a later release can append fields.
     *
     * @throws UnreadableMetadata if the value is damaged, or has a later version or kind
     */
    public static MirrorReport decode(ByteBuffer value) {
        var in = new FieldReader(value.duplicate());
        int version = in.u8();
        if (version != VERSION) {
            throw new UnreadableMetadata(
                    "the mirror's report has version %d, but this release reads only %d: upgrade it"
                            .formatted(version, VERSION));
        }
        return new MirrorReport(
                in.number(),
                in.number(),
                in.text(),
                in.list(in::uuid),
                in.list(() -> new Part(kind(in.u8()), in.number(), in.list(in::text))));
    }

    private static Kind kind(int position) {
        Kind[] kinds = Kind.values();
        if (position >= kinds.length) {
            throw new UnreadableMetadata(
                    "the mirror's report has the unknown kind %d: upgrade this release"
                            .formatted(position));
        }
        return kinds[position];
    }
}

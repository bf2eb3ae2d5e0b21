package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of internal topics that belong to another topic, their owner. A companion has one
 * partition, and the ACLs and the replication of its owner. Backups and mirrors select it with its
 * owner.
 */
public enum Companion {
    SCHEDULE(AccessRules.SCHEDULE_PREFIX, RulesLevels.SCHEDULES, "pending records"),
    TARGETS(AccessRules.TARGETS_PREFIX, RulesLevels.TARGETS, "webhook targets"),
    DELIVERIES(AccessRules.DELIVERIES_PREFIX, RulesLevels.TARGETS, "webhook deliveries");

    public static final List<Companion> ALL = List.of(values());

    private final String prefix;
    private final short level;
    private final String contents;

    Companion(String prefix, short level, String contents) {
        this.prefix = prefix;
        this.level = level;
        this.contents = contents;
    }

    /** The kind for which the name is reserved, or null. */
    public static @Nullable Companion ofName(String name) {
        if (name.startsWith("__")) {
            for (Companion each : ALL) {
                if (name.startsWith(each.prefix)) {
                    return each;
                }
            }
        }
        return null;
    }

    /** The topic's kind, or null. An ordinary topic of an earlier release can have such a name. */
    public static @Nullable Companion of(TopicImage topic) {
        return topic.internal() ? ofName(topic.name()) : null;
    }

    /**
     * The kind that the topic has, or would have if it were created. Below a kind's level, as in a
     * replay, a topic with its prefix is an ordinary one.
     */
    public static @Nullable Companion of(MetadataImage image, String name) {
        Companion kind = ofName(name);
        if (kind == null) {
            return null;
        }
        return image.topic(name) instanceof TopicImage topic
                ? of(topic)
                : image.featureLevel(RulesLevels.FEATURE) >= kind.level ? kind : null;
    }

    public static boolean isReserved(String name) {
        return ofName(name) != null;
    }

    /** The owner of a companion, and any other name unchanged. */
    public static String ownerOf(String name) {
        return ofName(name) instanceof Companion kind ? name.substring(kind.prefix.length()) : name;
    }

    public String nameFor(String owner) {
        return prefix + owner;
    }

    /** What it holds, as a plural noun. */
    public String contents() {
        return contents;
    }

    /** The owner's companion of this kind, or null if it has none. */
    public @Nullable TopicImage find(MetadataImage image, String owner) {
        return image.topic(nameFor(owner)) instanceof TopicImage topic && topic.internal()
                ? topic
                : null;
    }

    /** Why the topic cannot have such a companion, whatever the level, or null. */
    public @Nullable Rejection rejection(MetadataImage image, String owner) {
        int lengthMax = TopicNames.LENGTH_MAX - prefix.length();
        if (owner.length() > lengthMax) {
            return invalid(
                    "the topic's name has %d characters, but a topic with %s can have at most %d: use a topic with a shorter name",
                    owner.length(), contents, lengthMax);
        }
        if (isReserved(owner)
                || StateTopics.contains(owner)
                || (image.topic(owner) instanceof TopicImage topic && topic.internal())) {
            return invalid("internal topic %s cannot have %s: use another topic", owner, contents);
        }
        return image.topic(nameFor(owner)) instanceof TopicImage other && !other.internal()
                ? invalid(
                        "the %s of topic %s need the name %s, which an ordinary topic has: delete that topic",
                        contents, owner, other.name())
                : null;
    }

    private static Rejection invalid(String message, Object... values) {
        return new Rejection(ErrorCode.INVALID_TOPIC_EXCEPTION, message.formatted(values));
    }
}

package io.taffrail.schema;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How closely a subject is related to the keys or the values of a topic, in ascending order. Any
 * binary data can start with a zero byte and a registered id, so the id alone is no reason to
 * decode it.
 */
public enum Affinity {
    /** The subject is named after another topic, or after the other part of the record. */
    NONE,
    /** The subject has a custom name, or the topic is named like a copy of the subject's topic. */
    POSSIBLE,
    /** The subject is named after the record type, which any topic may contain. */
    RECORD,
    /** The subject is named after the topic, with or without the record type. */
    TOPIC;

    /** The suffixes of retry and dead-letter topics. */
    private static final Pattern COPY_SUFFIX =
            Pattern.compile("(?i)[._-](dlq|dlt|dead[._-]?letters?|retry([._-]?\\d+)?)$");

    /**
     * @param alias the subject that the topic's own subject is an alias of, or null
     * @param isRecordName whether the schema describes a record type of that name
     */
    public static Affinity of(
            String subject,
            String topic,
            boolean isKey,
            @Nullable String alias,
            Predicate<String> isRecordName) {
        String name = Subject.parse(subject).name();
        if (subject.equals(alias) || name.equals(subject(topic, isKey))) {
            return TOPIC;
        }
        if (isRecordName.test(name)) {
            return RECORD;
        }
        int dash = name.lastIndexOf('-');
        if (dash <= 0) {
            return POSSIBLE;
        }
        String owner = name.substring(0, dash);
        if (name.equals(subject(owner, !isKey))) {
            return NONE;
        }
        if (!name.equals(subject(owner, isKey)) && !isRecordName.test(name.substring(dash + 1))) {
            return POSSIBLE;
        }
        return owner.equals(topic) ? TOPIC : isCopy(topic, owner) ? POSSIBLE : NONE;
    }

    /** The subject under TopicNameStrategy. */
    public static String subject(String topic, boolean isKey) {
        return topic + (isKey ? "-key" : "-value");
    }

    /** MirrorMaker prefixes a topic with the name of its cluster and a dot. */
    private static boolean isCopy(String topic, String original) {
        String name = COPY_SUFFIX.matcher(topic).replaceFirst("");
        return name.equals(original) || name.endsWith("." + original);
    }

    /**
     * Whether to decode data of that size. With only a possible relation, eight bytes are more
     * likely a long.
     */
    public boolean allows(int dataBytes) {
        return this == POSSIBLE ? dataBytes != Long.BYTES : this != NONE;
    }

    public Affinity max(Affinity other) {
        return compareTo(other) >= 0 ? this : other;
    }
}

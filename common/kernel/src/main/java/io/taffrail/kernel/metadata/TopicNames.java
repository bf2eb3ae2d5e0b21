package io.taffrail.kernel.metadata;

import java.util.Optional;

/** Validates topic names by Kafka's rules, which all clients and tools expect. */
public final class TopicNames {

    /** A file system limit: a directory is named after the topic and a partition. */
    public static final int LENGTH_MAX = 249;

    private TopicNames() {}

    /** Why the name is invalid, or empty. */
    public static Optional<String> violation(String name) {
        if (name.isEmpty()) {
            return Optional.of("the topic name must not be empty");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("topic name '" + name + "' is reserved: choose another name");
        }
        if (name.length() > LENGTH_MAX) {
            return Optional.of(
                    "the topic name has %d characters, but the limit is %d: shorten it (it starts with '%s')"
                            .formatted(name.length(), LENGTH_MAX, name.substring(0, 40)));
        }
        for (int i = 0; i < name.length(); i++) {
            if (!isLegal(name.charAt(i))) {
                return Optional.of(
                        "topic name '%s' has an illegal character at position %d: use letters, digits, '.', '_' and '-'"
                                .formatted(name, i));
            }
        }
        return Optional.empty();
    }

    /**
     * The name with dots replaced by underscores. Metrics cannot distinguish the two, so this key
     * must be unique among topics.
     */
    public static String collisionKey(String name) {
        return name.replace('.', '_');
    }

    private static boolean isLegal(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '_'
                || c == '-';
    }
}

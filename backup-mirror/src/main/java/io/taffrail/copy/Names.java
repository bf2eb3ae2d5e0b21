package io.taffrail.copy;

import io.taffrail.kernel.metadata.Companion;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists of names, as options select them and as messages show them. */
public final class Names {

    private static final int NAMES_LISTED_MAX = 5;

    private Names() {}

    /** In a pattern, {@code *} stands for any characters. */
    public static boolean matches(List<String> patterns, String name) {
        return patterns.stream()
                .anyMatch(pattern ->
                        pattern.contains("*")
                                ? name.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"))
                                : name.equals(pattern));
    }

    /**
     * Whether a topic is included and not excluded. A companion goes with its owner, unless its own
     * name is listed.
     *
     * @param included empty for all
     */
    public static boolean selects(List<String> included, List<String> excluded, String topic) {
        return (included.isEmpty() || matchesTopic(included, topic))
                && !matchesTopic(excluded, topic);
    }

    private static boolean matchesTopic(List<String> patterns, String topic) {
        return patterns.contains(topic) || matches(patterns, Companion.ownerOf(topic));
    }

    public static String listed(Collection<String> names) {
        int more = names.size() - NAMES_LISTED_MAX;
        return names.stream().limit(NAMES_LISTED_MAX).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}

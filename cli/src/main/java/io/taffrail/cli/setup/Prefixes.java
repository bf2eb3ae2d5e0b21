package io.taffrail.cli.setup;

import io.taffrail.cli.command.CommandFailure;
import java.util.List;

/** The part of a cluster that is pruned or exported. */
record Prefixes(List<String> texts) {

    private static final String EVERYTHING = "*";

    static final Prefixes ALL = new Prefixes(List.of(EVERYTHING));

    Prefixes {
        for (String text : texts) {
            // A shell variable that is not set must not select everything.
            if (text.isBlank() || (text.contains(EVERYTHING) && !text.equals(EVERYTHING))) {
                throw new CommandFailure(
                        "'%s' is not a prefix. Use the start of the names, such as pay-, or '*' for everything."
                                .formatted(text));
            }
        }
    }

    boolean isEmpty() {
        return texts.isEmpty();
    }

    /** The empty name of something cluster-wide matches only {@code *}. */
    boolean match(String name) {
        return texts.stream().anyMatch(each -> each.equals(EVERYTHING) || name.startsWith(each));
    }
}

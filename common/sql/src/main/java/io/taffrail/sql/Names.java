package io.taffrail.sql;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Quotes and matches the names of topics and columns. SQL identifiers are case-insensitive. */
final class Names {

    private static final Pattern OFFSET =
            Pattern.compile("(?<![\"\\w])offset(?![\"\\w])", Pattern.CASE_INSENSITIVE);

    private Names() {}

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Whether a field's name can be an identifier. */
    static boolean isUsable(String field) {
        return !field.isEmpty()
                && field.indexOf(0) < 0
                && StandardCharsets.UTF_8.newEncoder().canEncode(field);
    }

    /** The topic that a name in a statement refers to. */
    static Optional<String> find(String wanted, Set<String> topics) {
        return topics.contains(wanted)
                ? Optional.of(wanted)
                : topics.stream().filter(wanted::equalsIgnoreCase).findFirst();
    }

    /** A hint about quoting names for a statement that failed, or the empty string. */
    static String hint(String statement, String message, Set<String> topics) {
        if (message.contains("syntax error") && OFFSET.matcher(statement).find()) {
            return "\nQuote the column as \"offset\": it is a reserved word in SQL";
        }
        return topics.stream()
                .filter(topic -> !topic.matches("\\w+"))
                .filter(topic ->
                        statement.contains(topic) && !statement.contains('"' + topic + '"'))
                .findFirst()
                .map(topic -> "\nQuote the topic as \"" + topic + "\"")
                .orElse("");
    }
}

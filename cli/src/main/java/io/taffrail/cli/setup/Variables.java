package io.taffrail.cli.setup;

import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The references to environment variables in a value. No message contains a value. */
record Variables(Function<String, @Nullable String> environment) {

    private static final Pattern REFERENCE =
            Pattern.compile("\\$\\$\\{|\\$\\{(?:([A-Za-z_]\\w*)(?::-((?:[^}$]|\\$(?!\\{))*+))?})?");

    /**
     * @throws Rejection if a variable is missing or a reference is malformed
     */
    String expand(String text) {
        return REFERENCE.matcher(text).replaceAll(match -> Matcher.quoteReplacement(value(match)));
    }

    private String value(MatchResult reference) {
        if (reference.group().startsWith("$$")) {
            return "${";
        }
        String name = reference.group(1);
        if (name == null) {
            throw new Rejection(
                    "The value has a ${ that is not a variable. Use ${NAME} or ${NAME:-default}, or write $${ for the text ${.");
        }
        // CI systems pass a missing secret as an empty variable.
        if (environment.apply(name) instanceof String value && !value.isEmpty()) {
            return value;
        }
        String fallback = reference.group(2);
        if (fallback == null) {
            throw new Rejection(
                    "The variable %1$s is empty or not set. Set it, or write $${%1$s} for the text ${%1$s}."
                            .formatted(name));
        }
        return fallback;
    }

    /** The text that expands to this one. */
    static String escape(String text) {
        return text.replace("${", "$${");
    }
}

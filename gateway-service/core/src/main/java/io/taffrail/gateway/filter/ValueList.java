package io.taffrail.gateway.filter;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of a condition with {@code in} or {@code not in}, split into its parts.
 *
 * @param name the text before the operator
 * @param values as they were written, with their quotes; empty if the list is malformed
 * @param rest the text after the list, or after the operator if the list is malformed
 */
record ValueList(String name, boolean isNegated, List<String> values, String rest) {

    /** Without brackets, only a comma shows that a list is meant. */
    private static final Pattern OPERATOR =
            Pattern.compile(
                    "(?i)(?<=\\S)\\s++(not\\s++)?in(?:\\s*+([(\\[{])|\\s++(?=[^\\s,]++\\s*+,[^=<>]*+$))");

    /** A value, and the comma or the bracket after it. */
    private static final Pattern VALUE =
            Pattern.compile(
                    "\\s*+(\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|(?![\"'])[^\\s,()\\[\\]]++)\\s*+([,)\\]])");

    /** Returns null if the text has no such operator, or another operator precedes it. */
    static @Nullable ValueList split(String text) {
        Matcher operator = OPERATOR.matcher(text);
        if (!operator.find() || Expression.split(text.substring(0, operator.start())) != null) {
            return null;
        }
        String name = text.substring(0, operator.start()).strip();
        boolean isNegated = operator.group(1) != null;
        List<String> values = new ArrayList<>();
        Matcher value = VALUE.matcher(text).region(operator.end(), text.length());
        while (value.lookingAt()) {
            values.add(value.group(1));
            if (List.of("()", "[]").contains(operator.group(2) + value.group(2))) {
                return new ValueList(name, isNegated, values, text.substring(value.end()));
            }
            if (!value.group(2).equals(",")) {
                break;
            }
            value.region(value.end(), text.length());
        }
        return new ValueList(name, isNegated, List.of(), text.substring(operator.end()));
    }

    /** Whether the list is well-formed, and nothing follows it. */
    boolean isComplete() {
        return !values.isEmpty() && rest.isBlank();
    }

    ValueList with(String otherName) {
        return new ValueList(otherName, isNegated, values, rest);
    }

    @Override
    public String toString() {
        return "%s %s (%s)".formatted(name, isNegated ? "not in" : "in", String.join(", ", values));
    }
}

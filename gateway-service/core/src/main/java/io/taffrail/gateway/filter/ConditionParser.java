package io.taffrail.gateway.filter;

import io.taffrail.gateway.filter.Condition.HasText;
import io.taffrail.gateway.filter.Condition.HeaderIs;
import io.taffrail.gateway.filter.Condition.KeyIs;
import io.taffrail.gateway.filter.Condition.KeyStartsWith;
import io.taffrail.gateway.filter.Condition.ValueAt;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a condition. A text without a name and an operator is one to look for. What looks like a
 * condition and is none is refused with what the user probably meant.
 */
public final class ConditionParser {

    private static final String KEY = "key";
    private static final String KEY_PREFIX = "key_prefix";
    private static final String HEADER = "header.";

    /** One word, as the names of fields are. */
    private static final Pattern WORD = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_.$\\[\\]-]*");

    /** An operator that was written the wrong way round or twice, and a number. */
    private static final Pattern STRAY_SIGN = Pattern.compile("([<>=])\\s*([+-]?\\d.*)");

    private ConditionParser() {}

    /**
     * @param parameter the name by which the user passed the text
     * @throws IllegalArgumentException naming the text, and what can be written in its place
     */
    public static Condition parse(String parameter, String text) {
        Condition condition = conditionOrNull(text);
        if (condition == null) {
            throw new IllegalArgumentException(
                    ("invalid %s '%s': %s; valid conditions include key=customer-1, key_prefix=customer,"
                                    + " header.source=web, /items/0/sku=A or /total>=100; anything else is treated as search text")
                            .formatted(parameter, text, advice(text)));
        }
        return condition;
    }

    private static @Nullable Condition conditionOrNull(String text) {
        if (text.length() > 2 && isQuoted(text)) {
            return new HasText(text.substring(1, text.length() - 1));
        }
        if (text.isBlank() || text.equals("\"\"")) {
            return null;
        }
        Expression expression = Expression.cut(text);
        if (expression == null) {
            return new HasText(text);
        }
        String name = expression.name();
        String operand = expression.operand();
        boolean isEqual = expression.operator() == Operator.EQUAL;
        if (name.equals(KEY)) {
            return isEqual && !operand.isEmpty() ? new KeyIs(operand) : null;
        }
        if (name.equals(KEY_PREFIX)) {
            return isEqual ? new KeyStartsWith(operand) : null;
        }
        if (name.startsWith(HEADER)) {
            boolean isNamed = name.length() > HEADER.length();
            return isEqual && isNamed
                    ? new HeaderIs(name.substring(HEADER.length()), operand)
                    : null;
        }
        if (name.startsWith("/")) {
            return valueAt(expression);
        }
        boolean isMeantAsCondition =
                name.isBlank()
                        ? expression.operator().sign().endsWith("=")
                        : WORD.matcher(name.strip()).matches();
        return isMeantAsCondition ? null : new HasText(text);
    }

    private static boolean isQuoted(String text) {
        return text.startsWith("\"") && text.endsWith("\"");
    }

    private static @Nullable Condition valueAt(Expression expression) {
        JsonPointer pointer = JsonPointer.parse(expression.name());
        boolean isSpaced = !expression.equals(expression.stripped());
        boolean hasSpacesAround =
                expression.name().endsWith(" ") && expression.operand().startsWith(" ");
        boolean isComparison = expression.operator() != Operator.EQUAL;
        boolean isStray = STRAY_SIGN.matcher(expression.operand()).matches();
        if (pointer == null || hasSpacesAround || isStray || (isComparison && isSpaced)) {
            return null;
        }
        // As in the text /orders/<id>, where nothing is compared.
        boolean hasNoBound = expression.operand().matches("|.*[<>].*");
        if (isComparison && expression.operator() != Operator.NOT_EQUAL && hasNoBound) {
            return null;
        }
        return new ValueAt(pointer, expression.operator(), expression.operand());
    }

    private static String advice(String text) {
        if (text.isBlank() || text.equals("\"\"")) {
            return "specify what to search for";
        }
        Expression expression = Expression.cut(text);
        String meant = expression == null ? null : meant(expression.stripped());
        String quoted = "the text in quotes, \"" + text + "\"";
        boolean isNoAdvice = meant == null || meant.equals(text);
        return isNoAdvice ? "use " + quoted : "use " + meant + ", or " + quoted;
    }

    /** The condition that was probably meant, or null. */
    private static @Nullable String meant(Expression expression) {
        String name = expression.name();
        var stray = STRAY_SIGN.matcher(expression.operand());
        Expression likely = expression;
        if (stray.matches()) {
            Operator operator =
                    switch (stray.group(1)) {
                        case ">" ->
                                expression.operator() == Operator.LESS
                                        ? Operator.NOT_EQUAL
                                        : Operator.GREATER_OR_EQUAL;
                        case "<" -> Operator.LESS_OR_EQUAL;
                        default -> expression.operator();
                    };
            likely = new Expression(name, operator, stray.group(2));
        }
        if (name.isEmpty()) {
            return null;
        }
        if (name.equalsIgnoreCase(KEY) || name.equalsIgnoreCase(KEY_PREFIX)) {
            String operand = likely.operand().isEmpty() ? "customer-1" : likely.operand();
            return new Expression(name.toLowerCase(Locale.ROOT), Operator.EQUAL, operand)
                    .toString();
        }
        if (name.startsWith(HEADER)) {
            return likely.with(name.equals(HEADER) ? HEADER + "NAME" : name, Operator.EQUAL)
                    .toString();
        }
        String pointer = name.startsWith("/") ? name : pointerOf(name);
        // A tilde begins an escape, and is written as one itself.
        likely = likely.with(pointer.replaceAll("~(?![01])", "~0"), likely.operator());
        return likely.operand().isEmpty() ? likely + "100" : likely.toString();
    }

    /** The pointer for {@code items[0].sku}, {@code $.total} or {@code value.total}. */
    private static String pointerOf(String path) {
        String steps =
                path.replaceFirst("^(\\$|value(?=\\.))", "")
                        .replaceAll("\\[(\\w*)]", ".$1")
                        .replace('.', '/');
        return steps.startsWith("/") ? steps : "/" + steps;
    }
}

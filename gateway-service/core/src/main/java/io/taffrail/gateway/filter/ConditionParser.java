package io.taffrail.gateway.filter;

import io.taffrail.gateway.filter.Condition.HasText;
import io.taffrail.gateway.filter.Condition.HeaderIs;
import io.taffrail.gateway.filter.Condition.KeyIs;
import io.taffrail.gateway.filter.Condition.KeyStartsWith;
import io.taffrail.gateway.filter.Condition.ValueAt;
import io.taffrail.gateway.json.JsonText;
import io.taffrail.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses a condition. Input without a name and an operator is search text. Input that resembles a
 * condition but is invalid is rejected with a suggestion.
 */
public final class ConditionParser {

    private static final String KEY = "key";
    private static final String KEY_PREFIX = "key_prefix";
    private static final String HEADER = "header.";

    /** A single word that could be a field name. */
    private static final Pattern WORD = Pattern.compile("\\.?[\\p{L}_$][\\p{L}\\p{N}_.$\\[\\]-]*");

    /** The remainder of a reversed or doubled operator, followed by a number. */
    private static final Pattern STRAY_SIGN = Pattern.compile("([<>=])\\s*([+-]?\\d.*)");

    /** A second condition in the same text. */
    private static final Pattern JOINED =
            Pattern.compile(
                    "(?i)[^\"']*?(\\s(and|or)\\s|&&|\\|\\|)\\s*(/|key|header\\.)[^=<>\\s]*\\s*[=<>].*");

    private ConditionParser() {}

    /**
     * @param parameter the name of the parameter that contained the text
     * @throws IllegalArgumentException with the text and a suggested correction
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
        Expression expression = Expression.split(text);
        if (expression == null) {
            return new HasText(text);
        }
        String name = expression.name();
        String operand = expression.operand();
        boolean isEqual = expression.operator() == Operator.EQUAL;
        boolean isCondition =
                name.startsWith("/")
                        || name.startsWith(HEADER)
                        || name.equals(KEY)
                        || name.equals(KEY_PREFIX);
        if (isCondition && JOINED.matcher(operand).matches()) {
            return null;
        }
        if (name.equals(KEY)) {
            return isEqual && !operand.isEmpty() ? either(KeyIs::new, operand, KeyIs::new) : null;
        }
        if (name.equals(KEY_PREFIX)) {
            return isEqual ? either(KeyStartsWith::new, operand, KeyStartsWith::new) : null;
        }
        if (name.startsWith(HEADER)) {
            boolean isNamed = name.length() > HEADER.length();
            return isEqual && isNamed
                    ? either(
                            value -> new HeaderIs(name.substring(HEADER.length()), value),
                            operand,
                            value -> new HeaderIs(name.substring(HEADER.length()).strip(), value))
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

    /** Keys and headers can contain quotes and spaces, so both interpretations match. */
    private static Condition either(
            Function<String, Condition> literal,
            String operand,
            Function<String, Condition> meant) {
        String bare = operand.replaceFirst("^=+", "").strip();
        String content = isInQuotes(bare) ? unquote(bare) : bare;
        Condition first = literal.apply(operand);
        Condition second = content == null || content.isEmpty() ? first : meant.apply(content);
        return first.equals(second) ? first : new Condition.Either(first, second);
    }

    private static boolean isQuoted(String text) {
        return text.startsWith("\"") && text.endsWith("\"");
    }

    private static @Nullable Condition valueAt(Expression written) {
        Expression expression = withSingleEquals(written);
        JsonPointer pointer = JsonPointer.parse(expression.name());
        String operand = expression.operand();
        boolean isSpaced = !expression.equals(expression.stripped());
        boolean isComparison = expression.operator() != Operator.EQUAL;
        if (pointer == null || (isSpaced && (isComparison || !expression.equals(written)))) {
            return null;
        }
        if (isInQuotes(operand.strip())) {
            String content = isSpaced ? null : unquote(operand);
            return content == null ? null : new ValueAt(pointer, expression.operator(), content);
        }
        boolean hasSpacesAround = expression.name().endsWith(" ") && operand.startsWith(" ");
        if (hasSpacesAround || STRAY_SIGN.matcher(operand).matches()) {
            return null;
        }
        // For example /orders/<id>, which is not a comparison.
        boolean hasNoOperand = operand.matches("|.*[<>].*");
        if (isComparison && expression.operator() != Operator.NOT_EQUAL && hasNoOperand) {
            return null;
        }
        Function<String, Condition> at =
                value -> new ValueAt(pointer, expression.operator(), value);
        return !isComparison && operand.startsWith(" ")
                ? either(at, operand, at)
                : at.apply(operand);
    }

    /** Reads {@code ==}, {@code ===} and {@code !==} as programming languages do. */
    private static Expression withSingleEquals(Expression expression) {
        return expression.operator() == Operator.EQUAL
                        || expression.operator() == Operator.NOT_EQUAL
                ? new Expression(
                        expression.name(),
                        expression.operator(),
                        expression.operand().replaceFirst("^=+", ""))
                : expression;
    }

    private static boolean isInQuotes(String operand) {
        return operand.length() >= 2
                && (isQuoted(operand) || (operand.startsWith("'") && operand.endsWith("'")));
    }

    /**
     * Double quotes make a JSON string, and single quotes have no escapes. Null if it is invalid.
     */
    private static @Nullable String unquote(String operand) {
        if (operand.startsWith("'")) {
            return operand.substring(1, operand.length() - 1);
        }
        byte[] json = operand.getBytes(StandardCharsets.UTF_8);
        return JsonScanner.isJson(json, 0, json.length)
                ? new String(JsonText.contentOf(json, 0, json.length), StandardCharsets.UTF_8)
                : null;
    }

    private static String advice(String text) {
        if (text.isBlank() || text.equals("\"\"")) {
            return "specify what to search for";
        }
        Expression cut = Expression.split(text);
        if (cut != null && JOINED.matcher(cut.operand()).matches()) {
            return "repeat the parameter for each condition, all of which must match";
        }
        Expression expression = cut == null ? null : withSingleEquals(cut).stripped();
        if (expression != null
                && isInQuotes(expression.operand())
                && unquote(expression.operand()) == null) {
            return "a value in double quotes must be a JSON string, in which \" and \\ are escaped with \\";
        }
        String meant = expression == null ? null : suggestion(expression);
        String quoted = "the text in quotes, \"" + text + "\"";
        boolean isNoAdvice = meant == null || meant.equals(text);
        return isNoAdvice ? "use " + quoted : "use " + meant + ", or " + quoted;
    }

    /** The condition that the user probably intended, or null. */
    private static @Nullable String suggestion(Expression expression) {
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
        // A tilde starts an escape, so a literal one must be escaped.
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

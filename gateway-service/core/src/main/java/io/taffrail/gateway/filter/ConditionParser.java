package io.taffrail.gateway.filter;

import io.taffrail.gateway.filter.Condition.HasText;
import io.taffrail.gateway.filter.Condition.HeaderIs;
import io.taffrail.gateway.filter.Condition.KeyIs;
import io.taffrail.gateway.filter.Condition.KeyStartsWith;
import io.taffrail.gateway.filter.Condition.ValueAt;
import io.taffrail.gateway.json.JsonText;
import io.taffrail.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
                    "(?i)[^\"']*?(\\s(and|or)\\s|&&|\\|\\|)\\s*(/|key|header\\.)[^=<>\\s]*(\\s*[=<>]|\\s+(not\\s+)?in\\s*[(\\[]).*");

    /** Alternatives in one value, or in conditions that follow it. */
    private static final Pattern OR = Pattern.compile("(?i)\\sor\\s|\\|\\|");

    /** The rest of a field name that has brackets, and a comparison. */
    private static final Pattern AFTER_BRACKET =
            Pattern.compile("[^=<>)\\]]*+[)\\]][^=<>]*+[=<>].*");

    private static final int VALUES_MAX = 1_000;

    private static final String REPEAT =
            "repeat the parameter for each condition, all of which must match";
    private static final String ESCAPE =
            "a value in double quotes must be a JSON string, in which \" and \\ are escaped with \\";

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
                                    + " header.source=web, /items/0/sku=A, /total>=100 or /status in (paid, shipped); anything else is treated as search text")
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
        if (listOrNull(text) instanceof ValueList list) {
            return fault(list) == null ? anyOf(list) : null;
        }
        Expression expression = Expression.split(text);
        if (expression == null) {
            return new HasText(text);
        }
        String name = expression.name();
        String operand = expression.operand();
        boolean isEqual = expression.operator() == Operator.EQUAL;
        if (isName(name) && JOINED.matcher(operand).matches()) {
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

    private static boolean isName(String name) {
        return name.startsWith("/")
                || name.startsWith(HEADER)
                || name.equals(KEY)
                || name.equals(KEY_PREFIX);
    }

    /** The list that the text is meant to be, although it may be invalid. */
    private static @Nullable ValueList listOrNull(String text) {
        ValueList list = ValueList.split(text);
        if (list == null) {
            return null;
        }
        if (list.isComplete()) {
            return isName(list.name()) || WORD.matcher(list.name()).matches() ? list : null;
        }
        // For example /weight in (kg)>5.
        boolean isFieldName =
                AFTER_BRACKET
                                .matcher(list.values().isEmpty() ? list.rest() : ")" + list.rest())
                                .matches()
                        && !JOINED.matcher(list.rest()).matches();
        return isName(list.name()) && !isFieldName ? list : null;
    }

    /** The remedy for an invalid list, or null. */
    private static @Nullable String fault(ValueList list) {
        String name = list.name();
        if (!list.values().isEmpty() && JOINED.matcher(list.rest()).matches()) {
            return REPEAT;
        }
        if (!list.isComplete()) {
            return "write the list as (a, b), and put a value in quotes if it is empty or has a space, a comma or a bracket";
        }
        if (list.values().size() > VALUES_MAX) {
            return "the list has %d values, but the limit is %d: shorten it"
                    .formatted(list.values().size(), VALUES_MAX);
        }
        if (list.values().stream().anyMatch(each -> isInQuotes(each) && unquote(each) == null)) {
            return ESCAPE;
        }
        String meant = suggestedName(name);
        if (!meant.equals(name)) {
            return "use %s, or put the whole text in double quotes".formatted(list.with(meant));
        }
        return list.isNegated() && !name.startsWith("/")
                ? "not in applies only to a JSON pointer, as != does: list the values that you want"
                : null;
    }

    private static Condition anyOf(ValueList list) {
        String name = list.name();
        if (JsonPointer.parse(name) instanceof JsonPointer pointer) {
            List<String> operands = list.values().stream().map(ConditionParser::content).toList();
            return list.isNegated()
                    ? new Condition.ValueNotIn(pointer, operands)
                    : anyOf(operands.stream(), each -> new ValueAt(pointer, Operator.EQUAL, each));
        }
        return anyOf(
                list.values().stream().flatMap(each -> Stream.of(each, content(each))),
                each ->
                        switch (name) {
                            case KEY -> new KeyIs(each);
                            case KEY_PREFIX -> new KeyStartsWith(each);
                            default -> new HeaderIs(name.substring(HEADER.length()), each);
                        });
    }

    private static Condition anyOf(Stream<String> operands, Function<String, Condition> equal) {
        List<Condition> all = operands.distinct().map(equal).toList();
        return all.size() == 1 ? all.getFirst() : new Condition.AnyOf(all);
    }

    private static String content(String value) {
        return isInQuotes(value) ? Objects.requireNonNull(unquote(value)) : value;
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
        return first.equals(second) ? first : new Condition.AnyOf(List.of(first, second));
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
        if (listOrNull(text) instanceof ValueList list) {
            return Objects.requireNonNull(fault(list));
        }
        Expression cut = Expression.split(text);
        if (cut != null && JOINED.matcher(cut.operand()).matches()) {
            return OR.matcher(text).find()
                    ? "list the values of one field, as in " + asList(text)
                    : REPEAT;
        }
        Expression expression = cut == null ? null : withSingleEquals(cut).stripped();
        if (expression != null
                && isInQuotes(expression.operand())
                && unquote(expression.operand()) == null) {
            return ESCAPE;
        }
        String meant = expression == null ? null : suggestion(expression);
        String quoted = "the text in quotes, \"" + text + "\"";
        boolean isNoAdvice = meant == null || meant.equals(text);
        return isNoAdvice ? "use " + quoted : "use " + meant + ", or " + quoted;
    }

    /** The list for {@code /a=1 or /a=2}, or an example for other alternatives. */
    private static String asList(String text) {
        List<Expression> parts =
                OR.splitAsStream(text)
                        .map(Expression::split)
                        .map(each ->
                                each == null
                                        ? new Expression("", Operator.EQUAL, "")
                                        : withSingleEquals(each).stripped())
                        .toList();
        String name = parts.getFirst().name();
        String list =
                new ValueList(name, false, parts.stream().map(Expression::operand).toList(), "")
                        .toString();
        return parts.stream().allMatch(each -> each.equals(each.with(name, Operator.EQUAL)))
                        && conditionOrNull(list) != null
                ? list
                : "/status in (paid, shipped)";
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
        String meant = suggestedName(name);
        boolean isPointer = meant.startsWith("/");
        likely = likely.with(meant, isPointer ? likely.operator() : Operator.EQUAL);
        return likely.operand().isEmpty() && !meant.startsWith(HEADER)
                ? likely + (isPointer ? "100" : "customer-1")
                : likely.toString();
    }

    /** A valid name is unchanged. */
    private static String suggestedName(String name) {
        if (name.equalsIgnoreCase(KEY) || name.equalsIgnoreCase(KEY_PREFIX)) {
            return name.toLowerCase(Locale.ROOT);
        }
        if (name.startsWith(HEADER)) {
            return name.equals(HEADER) ? HEADER + "NAME" : name;
        }
        // A tilde starts an escape, so a literal one must be escaped.
        return (name.startsWith("/") ? name : pointerOf(name)).replaceAll("~(?![01])", "~0");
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

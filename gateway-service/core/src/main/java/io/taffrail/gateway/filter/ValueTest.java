package io.taffrail.gateway.filter;

import io.taffrail.gateway.filter.Condition.ValueAt;
import io.taffrail.gateway.json.JsonText;
import io.taffrail.schema.format.FieldQuery;
import io.taffrail.schema.format.FieldQuery.Kind;
import io.taffrail.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares the value at a JSON pointer. {@code =} compares the literal text, ignoring trailing
 * zeros in a number's fraction. The other operators compare numbers numerically, and strings as
 * text. A schema can require a numeric comparison for every operator. Immutable.
 */
final class ValueTest {

    private static final Pattern ZEROS =
            Pattern.compile("(-?\\d{1,99})(?:\\.0|(\\.\\d{0,99}[1-9])0)0*");

    private final JsonPointer.Finder finder;
    private final Operator operator;
    private final byte[] operand;
    private final byte[] shortOperand;
    private final @Nullable ExactNumber number;

    private final Kind kind;

    ValueTest(ValueAt condition) {
        this(
                condition.operator(),
                new FieldQuery(condition.pointer().steps(), condition.operand(), Kind.TEXT));
    }

    ValueTest(Operator operator, FieldQuery query) {
        this.finder = new JsonPointer(query.path()).finder();
        this.operator = operator;
        this.operand = query.operand().getBytes(StandardCharsets.UTF_8);
        this.shortOperand = withoutZeros(query.operand()).getBytes(StandardCharsets.UTF_8);
        this.kind = query.kind();
        this.number =
                operator == Operator.EQUAL && kind == Kind.TEXT
                        ? null
                        : ExactNumber.parse(query.operand());
    }

    boolean holds(byte[] value, int from, int to) {
        return JsonScanner.isJson(value, from, to) && Boolean.TRUE.equals(test(value, from, to));
    }

    /** Returns null if the valid JSON has no value of the expected kind at the pointer. */
    @Nullable Boolean test(byte[] value, int from, int to) {
        int start = finder.find(value, from, to);
        if (start == JsonPointer.NOT_FOUND) {
            return null;
        }
        int end = JsonScanner.endOfValue(value, start, to);
        if (kind == Kind.TEXT) {
            return holdsAt(value, start, end);
        }
        Integer order =
                kind == Kind.NUMBER
                        ? numericOrder(value, start, end)
                        : timeOrder(value, start, end);
        return order == null ? null : operator.holds(order);
    }

    private @Nullable Integer timeOrder(byte[] json, int start, int end) {
        if (number == null || json[start] != '"') {
            return null;
        }
        String text = new String(JsonText.contentOf(json, start, end), StandardCharsets.UTF_8);
        byte[] seconds = kind.number(text).getBytes(StandardCharsets.UTF_8);
        return number.order(seconds, 0, seconds.length);
    }

    private boolean holdsAt(byte[] value, int start, int end) {
        return switch (operator) {
            case EQUAL -> isOperand(value, start, end);
            case NOT_EQUAL -> {
                Integer order = numericOrder(value, start, end);
                yield order == null ? !isOperand(value, start, end) : order != 0;
            }
            case GREATER, GREATER_OR_EQUAL, LESS, LESS_OR_EQUAL -> {
                Integer order = order(value, start, end);
                yield order != null && operator.holds(order);
            }
        };
    }

    private boolean isOperand(byte[] json, int start, int end) {
        if (json[start] == '"') {
            return JsonText.isString(json, start, end, operand);
        }
        int shortEnd = start + shortOperand.length;
        if (shortEnd > end
                || !Arrays.equals(json, start, shortEnd, shortOperand, 0, shortOperand.length)) {
            return false;
        }
        return shortEnd == end
                || withoutZeros(new String(json, start, end - start, StandardCharsets.UTF_8))
                                .length()
                        == shortOperand.length;
    }

    /** 3 for 3.0, and 12.5 for 12.50. Other text is unchanged. */
    static String withoutZeros(String text) {
        var number = ZEROS.matcher(text);
        return number.matches()
                ? number.group(1) + Objects.requireNonNullElse(number.group(2), "")
                : text;
    }

    /** Returns null if the two are not comparable, such as a number and a word. */
    private @Nullable Integer order(byte[] json, int start, int end) {
        if (number != null) {
            return numericOrder(json, start, end);
        }
        if (json[start] != '"') {
            return null;
        }
        // UTF-8 byte order equals code point order.
        return Arrays.compareUnsigned(JsonText.contentOf(json, start, end), operand);
    }

    /** A string may also contain a number, because many producers write 64-bit ids as strings. */
    private @Nullable Integer numericOrder(byte[] json, int start, int end) {
        if (number == null) {
            return null;
        }
        int quote = json[start] == '"' ? 1 : 0;
        if (quote == 1 && JsonText.hasEscape(json, start, end)) {
            byte[] content = JsonText.contentOf(json, start, end);
            return number.order(content, 0, content.length);
        }
        return number.order(json, start + quote, end - quote);
    }
}

package io.taffrail.gateway.search;

import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A record as text, with a naive implementation of the conditions on strings and a JSON tree. */
record PlainRecord(long offset, String key, String json, String header) {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    private static final String[] WORDS = {
        "ab",
        "Ab",
        "aab",
        "zoë",
        "ZOË",
        "istanbul",
        "İstanbul",
        "K",
        "\u212a",
        "ſ",
        "a/b",
        "a\"b",
        "σ",
        "ς",
        "Σ",
        "x<y",
        "1",
        "10",
        "9007199254740993",
        "9007199254740992",
        "\uD83D\uDE00"
    };

    private static final String[] NUMBERS = {
        "1", "1.0", "10", "1e1", "-5", "0.5", "9007199254740993", "9007199254740992", "1.50"
    };

    static PlainRecord random(Random random, long offset) {
        String value =
                random.nextInt(3) == 0
                        ? NUMBERS[random.nextInt(NUMBERS.length)]
                        : "\"" + written(word(random), random) + "\"";
        String json = "{\"n\": " + value + ",\"l\":[0,{\"m\":" + value + "}]}";
        return new PlainRecord(offset, word(random), json, word(random));
    }

    /**
     * A batch with a random codec, or occasionally a transaction marker, which has no records for
     * clients.
     *
     * @param records receives the records that clients see
     */
    static ByteBuffer batch(Random random, long offset, List<PlainRecord> records) {
        var codec = Compression.values()[random.nextInt(Compression.values().length)];
        var writer = new BatchWriter(codec, 1 << 20);
        boolean isMarker = random.nextInt(8) == 0;
        if (isMarker) {
            writer.producer(1, (short) 0, -1).transactional().control();
        }
        int count = isMarker ? 1 : 1 + random.nextInt(6);
        for (int i = 0; i < count; i++) {
            PlainRecord record = random(random, offset + i);
            writer.append(1, record.keyBytes(), record.valueBytes(), record.headerList());
            if (!isMarker) {
                records.add(record);
            }
        }
        return writer.build();
    }

    private static String word(Random random) {
        return WORDS[random.nextInt(WORDS.length)];
    }

    /** The content of a JSON string, with the required escapes and some optional ones. */
    private static String written(String text, Random random) {
        return text.chars()
                .mapToObj(c -> {
                    if (random.nextInt(4) == 0 || Character.isSurrogate((char) c)) {
                        return "\\u%04x".formatted(c);
                    }
                    boolean isEscaped = c == '"' || (c == '/' && random.nextBoolean());
                    return (isEscaped ? "\\" : "") + (char) c;
                })
                .collect(Collectors.joining());
    }

    static String expression(Random random) {
        String word = word(random);
        String number = NUMBERS[random.nextInt(NUMBERS.length)];
        String operand = random.nextBoolean() ? word : number;
        String[] operators = {"=", "!=", ">", ">=", "<", "<="};
        String operator = operators[random.nextInt(operators.length)];
        return switch (random.nextInt(6)) {
            case 0 -> "key=" + word;
            case 1 -> "key_prefix=" + word.substring(0, word.offsetByCodePoints(0, 1));
            case 2 -> "header.h=" + word;
            case 3 -> "/l/1/m" + operator + operand.replace("<", "");
            case 4 -> "/n" + operator + operand.replace("<", "");
            default -> "\"" + word + "\"";
        };
    }

    boolean matches(String expression) {
        if (expression.startsWith("\"")) {
            String text = expression.substring(1, expression.length() - 1);
            JsonNode value = JSON.readTree(json).path("n");
            return List.of(key, json, header, "h", value.isString() ? value.asString() : "")
                    .stream()
                    .anyMatch(part -> folded(part).contains(folded(text)));
        }
        if (expression.startsWith("key=")) {
            return key.equals(expression.substring(4));
        }
        if (expression.startsWith("key_prefix=")) {
            return key.startsWith(expression.substring("key_prefix=".length()));
        }
        if (expression.startsWith("header.h=")) {
            return header.equals(expression.substring("header.h=".length()));
        }
        int sign = expression.replaceAll("[=!<>].*", "").length();
        String operator = expression.substring(sign).replaceAll("[^=!<>].*", "");
        String operand = expression.substring(sign + operator.length());
        JsonNode value = JSON.readTree(json).at(expression.substring(0, sign));
        String written = value.isString() ? value.asString() : json.replaceAll("^.*?: |,.*", "");
        return holds(operator, written, value.isString(), operand);
    }

    private static boolean holds(
            String operator, String written, boolean isString, String operand) {
        if (operator.equals("=")) {
            boolean areDecimals =
                    !isString && isNumber(operand) && !(written + operand).contains("e");
            return areDecimals
                    ? new BigDecimal(written).compareTo(new BigDecimal(operand)) == 0
                    : written.equals(operand);
        }
        boolean areNumbers = isNumber(written) && isNumber(operand);
        if (operator.equals("!=")) {
            return areNumbers
                    ? new BigDecimal(written).compareTo(new BigDecimal(operand)) != 0
                    : !written.equals(operand);
        }
        if (isNumber(operand) ? !areNumbers : !isString) {
            return false;
        }
        int order =
                areNumbers
                        ? new BigDecimal(written).compareTo(new BigDecimal(operand))
                        : compareCodePoints(written, operand);
        return switch (operator) {
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            case "<" -> order < 0;
            default -> order <= 0;
        };
    }

    private static int compareCodePoints(String one, String other) {
        return Arrays.compare(one.codePoints().toArray(), other.codePoints().toArray());
    }

    private static boolean isNumber(String text) {
        return text.matches("-?\\d+(\\.\\d+)?(e\\d+)?");
    }

    private static String folded(String text) {
        return text.codePoints()
                .map(c -> Character.toLowerCase(Character.toUpperCase(c)))
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    byte[] keyBytes() {
        return key.getBytes(StandardCharsets.UTF_8);
    }

    byte[] valueBytes() {
        return json.getBytes(StandardCharsets.UTF_8);
    }

    List<RecordHeader> headerList() {
        return List.of(new RecordHeader("h", header.getBytes(StandardCharsets.UTF_8)));
    }
}

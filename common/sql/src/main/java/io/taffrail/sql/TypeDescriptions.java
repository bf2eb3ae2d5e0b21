package io.taffrail.sql;

import io.taffrail.sql.SqlValueType.Field;
import io.taffrail.sql.SqlValueType.Kind;
import io.taffrail.sql.SqlValueType.ListOf;
import io.taffrail.sql.SqlValueType.MapOf;
import io.taffrail.sql.SqlValueType.Scalar;
import io.taffrail.sql.SqlValueType.Struct;
import io.taffrail.sql.SqlValueType.Symbols;
import io.taffrail.sql.SqlValueType.Union;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Parses the descriptions of schemas, each once. {@code TypeDescription} in the module {@code
 * schema-formats} writes them and documents their format, so that the engine's process needs no
 * schema library.
 */
final class TypeDescriptions {

    /** A decimal with more digits than DuckDB has keeps at least 20 before the point. */
    private static final int WIDE_SCALE_MAX = 18;

    private final Map<String, SqlValueType> known = new ConcurrentHashMap<>();

    SqlValueType parse(@Nullable String description) {
        return description == null
                ? SqlValueType.ANY
                : known.computeIfAbsent(
                        description, text -> type(JsonMapper.shared().readTree(text)));
    }

    private static SqlValueType type(JsonNode type) {
        return switch (type.path("type").asString()) {
            case "record" -> struct(type);
            case "list" -> new ListOf(type(type.path("items")));
            case "map" -> new MapOf(scalar(type.path("keys")), type(type.path("values")));
            case "union" -> union(type, false);
            case "messages" -> union(type, true);
            default -> scalar(type);
        };
    }

    private static Scalar scalar(JsonNode type) {
        Kind kind = Kind.valueOf(type.path("type").asString().toUpperCase(Locale.ROOT));
        int precision = type.path("precision").asInt(0);
        int scale = type.path("scale").asInt(0);
        if (precision > Scalar.PRECISION_MAX && scale > WIDE_SCALE_MAX) {
            return new Scalar(Kind.DOUBLE, precision, scale, 0, null, null, null);
        }
        return new Scalar(
                kind,
                Math.min(precision, Scalar.PRECISION_MAX),
                scale,
                type.path("per_second").asLong(0),
                values(type),
                symbols(type),
                type.has("bytes")
                        ? TextEncoding.valueOf(
                                type.get("bytes").asString().toUpperCase(Locale.ROOT))
                        : null);
    }

    private static @Nullable Symbols symbols(JsonNode type) {
        if (!type.has("symbols") && !type.has("numbers")) {
            return null;
        }
        Map<String, Integer> numbers = new LinkedHashMap<>();
        type.path("numbers").forEachEntry((symbol, number) -> numbers.put(symbol, number.asInt()));
        return new Symbols(
                type.path("name").asString(""),
                numbers,
                type.has("default") ? type.get("default").asString() : null);
    }

    private static @Nullable Predicate<String> values(JsonNode type) {
        if (type.has("symbols")) {
            return type.get("symbols")
                            .valueStream()
                            .map(JsonNode::asString)
                            .collect(Collectors.toSet())
                    ::contains;
        }
        if (type.has("pattern")) {
            return Pattern.compile(type.get("pattern").asString()).asMatchPredicate();
        }
        int bits = type.path("bits").asInt(0);
        return bits == 0 ? null : number -> new BigInteger(number).bitLength() < bits;
    }

    private static Struct struct(JsonNode type) {
        Map<String, Field> fields = new LinkedHashMap<>();
        for (JsonNode field : type.path("fields")) {
            String name = field.path("name").asString();
            String defaultValue = field.path("default").asString("null");
            fields.put(
                    name,
                    new Field(
                            name,
                            type(field.path("type")),
                            field.path("aliases").valueStream().map(JsonNode::asString).toList(),
                            field.path("number").asInt(0),
                            field.path("always").asBoolean(false),
                            field.path("nullable").asBoolean(false),
                            JsonTree.parse(defaultValue.getBytes(StandardCharsets.UTF_8))));
        }
        return new Struct(
                type.path("name").asString(""),
                type.path("aliases").valueStream().map(JsonNode::asString).toList(),
                fields);
    }

    private static SqlValueType union(JsonNode type, boolean isMessages) {
        Map<String, SqlValueType> branches = new LinkedHashMap<>();
        type.path("branches").forEachEntry((name, branch) -> branches.put(name, type(branch)));
        SqlValueType first = branches.values().stream().findFirst().orElse(SqlValueType.ANY);
        // JSON names a union's only branch at most where its value is an object.
        boolean mayBeNamed = !isMessages && (first instanceof Struct || first instanceof MapOf);
        return branches.size() > 1 || mayBeNamed ? new Union(branches, isMessages) : first;
    }
}

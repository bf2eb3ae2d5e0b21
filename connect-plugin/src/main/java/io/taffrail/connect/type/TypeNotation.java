package io.taffrail.connect.type;

import io.taffrail.connect.type.ColumnType.Entries;
import io.taffrail.connect.type.ColumnType.Fields;
import io.taffrail.connect.type.ColumnType.Items;
import io.taffrail.connect.type.Scalar.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Types as JSON in the shape of a record: {@code
 * {"id":"long","tags":["string"],"prices":{"*":"double"}}}.
 */
public final class TypeNotation {

    static final String ANY_KEY = "*";

    private static final Pattern DECIMAL = Pattern.compile("decimal\\(38, ?([12]?\\d|3[0-8])\\)");
    private static final List<Scalar> NAMED =
            Stream.of(
                            Kind.BOOLEAN,
                            Kind.INT,
                            Kind.LONG,
                            Kind.DOUBLE,
                            Kind.STRING,
                            Kind.JSON,
                            Kind.BYTES,
                            Kind.DATE,
                            Kind.TIME,
                            Kind.TIMESTAMP,
                            Kind.LOCAL_TIMESTAMP)
                    .map(Scalar::of)
                    .toList();

    private TypeNotation() {}

    /**
     * @throws ConfigException if the text is not an object of types
     */
    public static Fields parse(String text) {
        try {
            if (parse(ExactJson.MAPPER.readTree(text)) instanceof Fields fields) {
                return fields;
            }
        } catch (JacksonException e) {
            throw new ConfigException("The columns are not valid JSON: " + e.getOriginalMessage());
        }
        throw new ConfigException("The columns must be an object, such as {\"id\":\"long\"}.");
    }

    private static ColumnType parse(JsonNode type) {
        if (type.isArray() && type.size() == 1) {
            return new Items(parse(type.get(0)));
        }
        if (!type.isObject()) {
            return scalar(type.isString() ? type.asString() : type.toString());
        }
        if (type.size() == 1 && type.has(ANY_KEY)) {
            return new Entries(parse(type.get(ANY_KEY)));
        }
        Map<String, ColumnType> fields = new LinkedHashMap<>();
        type.forEachEntry((name, field) -> fields.put(name, parse(field)));
        return new Fields(fields);
    }

    /**
     * @throws ConfigException if the name is unknown
     */
    public static Scalar scalar(String name) {
        Matcher decimal = DECIMAL.matcher(name);
        if (decimal.matches()) {
            return Scalar.decimal(Integer.parseInt(decimal.group(1)));
        }
        if (name.equals("decimal")) {
            return InferredTypes.FRACTION;
        }
        return NAMED.stream()
                .filter(each -> each.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new ConfigException(
                                "The column type %s is unknown. Use decimal, decimal(38,SCALE), or one of %s."
                                        .formatted(name, NAMED)));
    }

    public static JsonNode write(ColumnType type) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (type) {
            case Scalar scalar -> nodes.stringNode(scalar.toString());
            case Items(var item) -> nodes.arrayNode().add(write(item));
            case Entries(var value) -> nodes.objectNode().set(ANY_KEY, write(value));
            case Fields(var fields) -> {
                ObjectNode object = nodes.objectNode();
                fields.forEach((name, field) -> object.set(name, write(field)));
                yield object;
            }
        };
    }
}

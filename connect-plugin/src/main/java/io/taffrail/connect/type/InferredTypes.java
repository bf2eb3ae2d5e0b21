package io.taffrail.connect.type;

import io.taffrail.connect.type.ColumnType.Fields;
import io.taffrail.connect.type.ColumnType.Items;
import io.taffrail.connect.type.Scalar.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Chooses types that hold sample values exactly. Unlike {@code schema infer}, it prefers decimals,
 * and has no unions.
 */
public final class InferredTypes {

    static final Scalar FRACTION = Scalar.decimal(9);

    private static final List<Scalar> NUMBERS =
            List.of(FRACTION, Scalar.of(Kind.DOUBLE), Scalar.decimal(18), Scalar.decimal(0));
    private static final List<Scalar> TEXTS =
            List.of(
                    Scalar.of(Kind.TIMESTAMP),
                    Scalar.of(Kind.LOCAL_TIMESTAMP),
                    Scalar.of(Kind.DATE));

    private InferredTypes() {}

    /** A field that is always null has no type yet, and is omitted. */
    public static Fields ofObjects(List<JsonNode> objects) {
        Map<String, List<JsonNode>> values = new LinkedHashMap<>();
        for (JsonNode object : objects) {
            object.forEachEntry((name, value) -> {
                if (!value.isNull()) {
                    values.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
                }
            });
        }
        Map<String, ColumnType> fields = new LinkedHashMap<>();
        values.forEach((name, all) -> fields.put(name, of(all)));
        return new Fields(fields);
    }

    public static ColumnType of(List<JsonNode> values) {
        if (values.stream().map(JsonNode::getNodeType).distinct().count() != 1) {
            return Scalar.JSON;
        }
        return switch (values.getFirst().getNodeType()) {
            case BOOLEAN -> Scalar.of(Kind.BOOLEAN);
            case NUMBER ->
                    values.stream().allMatch(each -> each.isInt() || each.isLong())
                            ? Scalar.of(Kind.LONG)
                            : first(NUMBERS, values);
            case STRING -> first(TEXTS, values);
            case ARRAY ->
                    new Items(
                            of(
                                    values.stream()
                                            .flatMap(JsonNode::valueStream)
                                            .filter(each -> !each.isNull())
                                            .toList()));
            case OBJECT -> nested(ofObjects(values));
            default -> Scalar.JSON;
        };
    }

    /** Names such as 2026-01-31 are data, which would add fields without end. */
    private static ColumnType nested(Fields fields) {
        Set<String> names = fields.byName().keySet();
        return !names.isEmpty()
                        && names.stream()
                                .allMatch(name -> name.matches("[\\p{L}_][\\p{L}\\w]{0,62}"))
                ? fields
                : Scalar.JSON;
    }

    private static Scalar first(List<Scalar> candidates, List<JsonNode> values) {
        return candidates.stream()
                .filter(type ->
                        values.stream().allMatch(each -> ExactValues.read(type, each) != null))
                .findFirst()
                .orElse(Scalar.STRING);
    }
}

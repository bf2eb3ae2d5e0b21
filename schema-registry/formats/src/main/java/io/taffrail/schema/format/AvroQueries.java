package io.taffrail.schema.format;

import io.taffrail.schema.format.FieldQuery.Kind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Follows the path of a search condition through an Avro schema. */
final class AvroQueries {

    private static final BigDecimal DAY_SECONDS = BigDecimal.valueOf(86_400);

    private final List<String> steps;
    private final String operand;
    private final List<FieldQuery> found = new ArrayList<>();
    private int visitsLeft = 64 * FieldQuery.COUNT_MAX;

    private AvroQueries(List<String> steps, String operand) {
        this.steps = steps;
        this.operand = operand;
    }

    static List<FieldQuery> of(Schema schema, List<String> steps, String operand) {
        var queries = new AvroQueries(steps, operand);
        queries.follow(schema, 0, List.of());
        return queries.found;
    }

    private void follow(Schema schema, int step, List<String> path) {
        if (found.size() >= FieldQuery.COUNT_MAX
                || --visitsLeft < 0
                || step > CodecLimits.DEPTH_MAX) {
            return;
        }
        if (schema.isUnion()) {
            branches(schema, step, path);
        } else if (step == steps.size()) {
            found.add(leaf(schema, path));
        } else {
            Schema child = child(schema, steps.get(step));
            if (child != null) {
                follow(child, step + 1, FieldQuery.append(path, steps.get(step)));
            }
        }
    }

    /** The JSON may or may not name the branch, and so may the condition. */
    private void branches(Schema union, int step, List<String> path) {
        List<Schema> types =
                union.getTypes().stream()
                        .filter(each -> each.getType() != Schema.Type.NULL)
                        .toList();
        for (Schema type : types) {
            List<String> tagged = FieldQuery.append(path, type.getFullName());
            if (step < steps.size() && steps.get(step).equals(type.getFullName())) {
                follow(type, step + 1, tagged);
                follow(type, step + 1, path);
            }
            if (types.size() > 1) {
                follow(type, step, tagged);
            }
        }
        types.forEach(type -> follow(type, step, path));
    }

    private static @Nullable Schema child(Schema schema, String name) {
        return switch (schema.getType()) {
            case RECORD -> schema.getField(name) == null ? null : schema.getField(name).schema();
            case ARRAY -> schema.getElementType();
            case MAP -> schema.getValueType();
            default -> null;
        };
    }

    private FieldQuery leaf(Schema schema, List<String> path) {
        String logical = schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
        BigDecimal time = time(logical);
        if (time != null) {
            return new FieldQuery(path, time.toPlainString(), Kind.NUMBER);
        }
        if (logical.equals("uuid") && schema.getType() == Schema.Type.FIXED) {
            return new FieldQuery(path, operand.toLowerCase(Locale.ROOT), Kind.TEXT);
        }
        boolean isNumber =
                switch (schema.getType()) {
                    case INT, LONG, FLOAT, DOUBLE -> true;
                    default -> logical.equals("decimal");
                };
        return new FieldQuery(path, operand, isNumber ? Kind.NUMBER : Kind.TEXT);
    }

    /** The operand in the unit of a logical type, or null if either is not a time. */
    private @Nullable BigDecimal time(String logical) {
        boolean isDate = logical.equals("date");
        BigDecimal seconds =
                isDate || logical.contains("timestamp-")
                        ? FieldQuery.epochSeconds(operand)
                        : logical.startsWith("time-") ? secondOfDay() : null;
        if (seconds == null) {
            return null;
        }
        return isDate
                ? seconds.divide(DAY_SECONDS, MathContext.DECIMAL128)
                : seconds.movePointRight(
                        logical.endsWith("millis") ? 3 : logical.endsWith("micros") ? 6 : 9);
    }

    private @Nullable BigDecimal secondOfDay() {
        try {
            return BigDecimal.valueOf(LocalTime.parse(operand).toNanoOfDay(), 9);
        } catch (DateTimeException e) {
            return null;
        }
    }
}

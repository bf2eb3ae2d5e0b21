package io.taffrail.sql;

import io.taffrail.sql.SqlValueType.Field;
import io.taffrail.sql.SqlValueType.Kind;
import io.taffrail.sql.SqlValueType.ListOf;
import io.taffrail.sql.SqlValueType.MapOf;
import io.taffrail.sql.SqlValueType.Scalar;
import io.taffrail.sql.SqlValueType.Struct;
import io.taffrail.sql.SqlValueType.Union;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the branch of a union that a value belongs to. Decoded Avro names the branch only where the
 * encoder would choose another one, so these rules are the encoder's.
 */
final class Branches {

    private Branches() {}

    /** The branch that an object such as {@code {"Debit": …}} names, or null. */
    static @Nullable SqlValueType named(Union union, @Nullable Object value) {
        if (union.isMessages() || !(value instanceof Map<?, ?> object) || object.size() != 1) {
            return null;
        }
        Map.Entry<?, ?> only = object.entrySet().iterator().next();
        SqlValueType branch = union.branches().get(only.getKey());
        return branch != null && accepts(branch, only.getValue()) ? branch : null;
    }

    /** The branch of a value that names none; {@link SqlValueType#ANY} if none matches. */
    static SqlValueType best(Union union, @Nullable Object value) {
        SqlValueType best = SqlValueType.ANY;
        int bestRank = 0;
        for (SqlValueType branch : union.branches().values()) {
            int rank = rank(branch);
            boolean isMatch =
                    union.branches().size() == 1
                            || (branch instanceof Struct struct
                                    ? value instanceof Map<?, ?> object
                                            && has(struct, object, union)
                                    : accepts(branch, value));
            if (isMatch && rank > bestRank) {
                best = branch;
                bestRank = rank;
            }
        }
        return best;
    }

    private static int rank(SqlValueType branch) {
        if (!(branch instanceof Scalar scalar)) {
            return branch instanceof Struct ? 2 : 1;
        }
        return switch (scalar.kind()) {
            case TEXT, LONG -> 4;
            case DOUBLE -> 3;
            case DECIMAL -> 2;
            default -> 1;
        };
    }

    private static boolean has(Struct struct, Map<?, ?> object, Union union) {
        for (Field field : struct.fields().values()) {
            if (!object.containsKey(field.name())) {
                if (field.isAlwaysPresent()) {
                    return false;
                }
            } else if (!union.isMessages()) {
                Object value = object.get(field.name());
                if (value == null ? !field.isNullable() : !accepts(field.type(), value)) {
                    return false;
                }
            }
        }
        return struct.fields().keySet().containsAll(object.keySet());
    }

    /** Objects and arrays are not examined. */
    private static boolean accepts(SqlValueType type, @Nullable Object value) {
        return switch (type) {
            case Struct _, MapOf _ -> value instanceof Map;
            case ListOf _ -> value instanceof List;
            case Union union ->
                    value instanceof Map
                            || union.branches().values().stream()
                                    .anyMatch(each -> accepts(each, value));
            case Scalar scalar -> value != null && accepts(scalar, value);
        };
    }

    private static boolean accepts(Scalar type, Object value) {
        if (type.kind() == Kind.TEXT) {
            return value instanceof String text && type.allows(text);
        }
        if (value instanceof RawJsonValue number
                && (type.kind() == Kind.LONG || type.perSecond() > 0)) {
            return Scalars.typeOf(number.text()).equals(SqlValueType.LONG)
                    && type.allows(number.text());
        }
        if (value instanceof String text && type.kind() == Kind.DOUBLE) {
            return Scalars.NON_FINITE.contains(text);
        }
        return type.kind() != Kind.LONG && Scalars.text(value, type, type) != null;
    }
}

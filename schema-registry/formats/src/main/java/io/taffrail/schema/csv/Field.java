package io.taffrail.schema.csv;

import io.taffrail.schema.format.FieldType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A field of the records: one column, or an object whose fields are columns. */
final class Field {
    static final int NO_COLUMN = -1;
    private static final int DEPTH_MAX = 32;
    private static final Pattern WORD_BREAKS = Pattern.compile("[-_\\s\\h]+");

    final FieldType type;

    /** By name, in the order of the columns. */
    final Map<String, Field> children = new LinkedHashMap<>();

    int column = NO_COLUMN;
    private @Nullable Map<String, FieldType> declared;

    Field(FieldType type) {
        this.type = type;
    }

    Map<String, FieldType> declared() {
        if (declared == null) {
            declared = type.fields().get();
        }
        return declared;
    }

    /** The same for {@code Order ID}, {@code order_id} and {@code orderId}. */
    static String normalize(String name) {
        return WORD_BREAKS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /**
     * Finds or adds the field for a column. A name such as {@code address.city} selects a nested
     * field that the schema declares.
     *
     * @return null if the schema does not allow it
     */
    @Nullable Field add(String columnName) {
        String name = declaredName(columnName);
        if (name != null) {
            return child(name);
        }
        String[] path = columnName.split("\\.", -1);
        if (path.length > 1 && path.length <= DEPTH_MAX) {
            String parent = declaredName(path[0]);
            if (parent != null && typeOf(parent).kinds().contains(FieldType.Kind.OBJECT)) {
                return child(parent).add(columnName.substring(path[0].length() + 1));
            }
        }
        return type.isOpen() ? child(columnName) : null;
    }

    private @Nullable String declaredName(String name) {
        if (declared().containsKey(name)) {
            return name;
        }
        String wanted = normalize(name);
        List<String> similar =
                declared().keySet().stream()
                        .filter(each -> normalize(each).equals(wanted))
                        .toList();
        return similar.size() == 1 ? similar.getFirst() : null;
    }

    private FieldType typeOf(String name) {
        return declared().getOrDefault(name, FieldType.UNKNOWN);
    }

    private Field child(String name) {
        return children.computeIfAbsent(name, _ -> new Field(typeOf(name)));
    }

    /** Whether this object, or one inside it, has both a column and columns for its fields. */
    boolean hasOverlap() {
        return (column != NO_COLUMN && !children.isEmpty())
                || children.values().stream().anyMatch(Field::hasOverlap);
    }

    void readFrom(int index) {
        column = index;
    }
}

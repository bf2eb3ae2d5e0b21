package io.taffrail.connect.table;

import io.taffrail.connect.table.Destination.Table;
import io.taffrail.connect.type.ColumnType.Fields;
import io.taffrail.connect.type.DeclaredType;
import io.taffrail.connect.type.InferredTypes;
import io.taffrail.connect.type.Mapping;
import io.taffrail.connect.type.RecordMismatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The columns that a task writes. A type comes from the table if it has the column, then from the
 * settings, the record's schema, and the first value. The table therefore remembers each choice
 * across restarts.
 */
final class Columns {

    private static final int MAPPINGS_MAX = 100;

    private final Destination destination;
    private final boolean mayAdd;
    private final Set<DeclaredType> included = new HashSet<>();
    private Fields written;
    private Set<String> reserved;

    /** By the reserved columns that a record omits. */
    private final Map<List<String>, Mapping> mappings = new HashMap<>();

    Columns(Destination destination, Table table, Fields configured, boolean mayAdd) {
        this.destination = destination;
        this.mayAdd = mayAdd;
        // A record replaces its row, so a column that it lacks becomes null.
        this.written = extend(table.columns(), table, configured);
        ColumnNames.require(table.columns(), written, destination.dialect());
        this.reserved = table.reserved();
    }

    Fields types() {
        return written;
    }

    Struct convert(JsonNode row, @Nullable DeclaredType declared) {
        if (declared == null || included.contains(declared)) {
            try {
                if (mappings.size() > MAPPINGS_MAX) {
                    mappings.clear();
                }
                return struct(
                        mappings.computeIfAbsent(
                                omitted(reserved, row), names -> mapping(written, names)),
                        row);
            } catch (RecordMismatch e) {
                if (!e.isUnknownField()) {
                    throw e;
                }
            }
        }
        Fields ofSchema =
                declared != null && declared.type() instanceof Fields fields ? fields : Fields.NONE;
        Fields needed = ofSchema.plus(InferredTypes.ofObjects(List.of(row)));
        Table table = destination.read().orElse(Table.MISSING);
        Fields wider =
                extend(
                        written,
                        table,
                        mayAdd ? needed : table.columns().only(needed.byName()::containsKey));
        ColumnNames.require(table.columns(), wider, destination.dialect());
        Mapping next = mapping(wider, omitted(table.reserved(), row));
        // A rejected record adds no column.
        Struct struct = struct(next, row);
        written = wider;
        reserved = table.reserved();
        mappings.clear();
        if (declared != null) {
            included.add(declared);
        }
        return struct;
    }

    private Fields extend(Fields known, Table table, Fields needed) {
        return known.plus(table.columns().only(needed.byName()::containsKey))
                .plus(needed.map(destination.dialect()::column));
    }

    private static List<String> omitted(Set<String> reserved, JsonNode row) {
        return reserved.stream().filter(name -> !row.has(name)).toList();
    }

    private Mapping mapping(Fields fields, List<String> omitted) {
        return new Mapping(
                fields.only(name -> !omitted.contains(name)), destination.dialect(), "Row");
    }

    private static Struct struct(Mapping mapping, JsonNode row) {
        return (Struct) Objects.requireNonNull(mapping.convert(row));
    }
}

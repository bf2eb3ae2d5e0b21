package io.taffrail.connect.check;

import io.taffrail.connect.registry.StoredRecords;
import io.taffrail.connect.registry.StoredRecords.Decoded;
import io.taffrail.connect.table.ColumnNames;
import io.taffrail.connect.table.Destination;
import io.taffrail.connect.table.Destination.Table;
import io.taffrail.connect.table.RowSettings;
import io.taffrail.connect.table.Rows;
import io.taffrail.connect.type.ColumnType;
import io.taffrail.connect.type.ColumnType.Entries;
import io.taffrail.connect.type.ColumnType.Fields;
import io.taffrail.connect.type.ColumnType.Items;
import io.taffrail.connect.type.DeclaredType;
import io.taffrail.connect.type.Dialect;
import io.taffrail.connect.type.InferredTypes;
import io.taffrail.connect.type.RecordMismatch;
import io.taffrail.connect.type.Scalar;
import io.taffrail.connect.type.TypeNotation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.sink.SinkRecord;
import tools.jackson.databind.JsonNode;

/** Chooses the types of new columns from a sample, and converts the sample as the task would. */
record SinkCheck(Destination destination, StoredRecords stored, TopicSample sample) {

    /** Reads the table once for the whole sample. */
    private record Snapshot(Dialect dialect, Optional<Table> read) implements Destination {}

    /**
     * @param setting the column types to store in the connector's settings
     * @param columns all columns of the table, with the existing ones
     * @param mismatches why records of the sample cannot be converted
     * @param keysMatch whether each record's key equals the key of its row
     */
    record Result(
            String setting,
            String columns,
            int records,
            List<String> mismatches,
            boolean keysMatch,
            boolean isResumed) {}

    /**
     * @param chosen types by path, such as {@code items.price}
     */
    Result run(RowSettings given, Map<String, String> chosen) {
        destination.checkAccess();
        var table = new Snapshot(destination.dialect(), destination.read());
        if (sample.isResumed() && table.read().isEmpty()) {
            throw new ConfigException(
                    "A connector with this name has already read records, which the new table would lack. Choose another --name.");
        }
        Fields types = columnTypes(table, given.columns(), chosen);
        Rows assumed = rows(table, types, given, true);
        boolean keysMatch =
                given.keysMatch()
                        && sample.records().stream().allMatch(record -> hasOwnKey(assumed, record));
        Rows rows = rows(table, types, given, keysMatch);
        chosen.forEach((path, type) -> requireApplied(rows.columns(), path, type));
        // The conversion can add columns.
        List<String> mismatches = mismatches(rows);
        return new Result(
                TypeNotation.write(types).toString(),
                TypeNotation.write(rows.columns()).toString(),
                sample.records().size(),
                mismatches,
                keysMatch,
                sample.isResumed());
    }

    /** The user's choices override the configured types, to which the sample adds. */
    private Fields columnTypes(Snapshot table, Fields configured, Map<String, String> chosen) {
        Fields existing = table.read().map(Table::columns).orElse(Fields.NONE);
        Fields wanted = withChosen(configured.plus(sampled()), existing, chosen);
        return ColumnNames.valid(existing, wanted.map(table.dialect()::column), table.dialect());
    }

    private static Fields withChosen(Fields types, Fields existing, Map<String, String> chosen) {
        ColumnType result = types;
        for (Map.Entry<String, String> each : chosen.entrySet()) {
            result = replace(result, existing, each.getKey(), TypeNotation.scalar(each.getValue()));
        }
        return (Fields) result;
    }

    private Rows rows(Snapshot table, Fields types, RowSettings given, boolean keysMatch) {
        return new Rows(
                table, stored, new RowSettings(types, given.key(), keysMatch, given.isOnlyTask()));
    }

    private List<String> mismatches(Rows rows) {
        List<String> mismatches = new ArrayList<>();
        for (SinkRecord record : sample.records()) {
            try {
                rows.convert(record);
            } catch (RecordMismatch e) {
                mismatches.add(String.valueOf(e.getMessage()));
            }
        }
        return mismatches;
    }

    private boolean hasOwnKey(Rows rows, SinkRecord record) {
        try {
            return rows.hasKeyOf(record, Rows.value(stored, record).json());
        } catch (RecordMismatch reportedLater) {
            return true;
        }
    }

    private Fields sampled() {
        Fields declared = Fields.NONE;
        List<JsonNode> values = new ArrayList<>();
        // The latest schema usually has the widest types.
        for (SinkRecord record : sample.records().reversed()) {
            try {
                Decoded value = Rows.value(stored, record);
                values.add(value.json());
                if (value.declared() instanceof DeclaredType type
                        && type.type() instanceof Fields fields) {
                    declared = declared.plus(fields);
                }
            } catch (RecordMismatch _) {
                // The conversion reports it.
            }
        }
        return declared.plus(InferredTypes.ofObjects(values.reversed()));
    }

    /**
     * A path passes through lists and maps without naming them.
     *
     * @param existing the table's type at the same place, which gives the shape where the sample
     *     has none
     */
    private static ColumnType replace(
            ColumnType type, ColumnType existing, String path, Scalar chosen) {
        ColumnType shape = type.equals(Fields.NONE) ? existing : type;
        if (shape instanceof Items) {
            return new Items(replace(element(type), element(existing), path, chosen));
        }
        if (shape instanceof Entries) {
            return new Entries(replace(element(type), element(existing), path, chosen));
        }
        var fields = new LinkedHashMap<>(fields(type));
        String[] steps =
                fields.containsKey(path) || fields(existing).containsKey(path)
                        ? new String[] {path}
                        : path.split("\\.", 2);
        fields.put(
                steps[0],
                steps.length == 1
                        ? chosen
                        : replace(
                                fields.getOrDefault(steps[0], Fields.NONE),
                                fields(existing).getOrDefault(steps[0], Fields.NONE),
                                steps[1],
                                chosen));
        return new Fields(fields);
    }

    private static ColumnType element(ColumnType type) {
        return type instanceof Items(var item)
                ? item
                : type instanceof Entries(var value) ? value : Fields.NONE;
    }

    private static Map<String, ColumnType> fields(ColumnType type) {
        return type instanceof Fields(var fields) ? fields : Map.of();
    }

    private void requireApplied(Fields columns, String path, String type) {
        if (!replace(
                        columns,
                        columns,
                        path,
                        (Scalar) destination.dialect().column(TypeNotation.scalar(type)))
                .equals(columns)) {
            throw new ConfigException(
                    "%s cannot have the type %s, because the columns are %s. Alter the table, or omit this --column."
                            .formatted(path, type, TypeNotation.write(columns)));
        }
    }
}

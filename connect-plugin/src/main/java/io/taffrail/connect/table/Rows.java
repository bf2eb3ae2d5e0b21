package io.taffrail.connect.table;

import io.taffrail.connect.registry.StoredRecords;
import io.taffrail.connect.registry.StoredRecords.Decoded;
import io.taffrail.connect.table.Destination.Table;
import io.taffrail.connect.type.ColumnType.Fields;
import io.taffrail.connect.type.Dialect;
import io.taffrail.connect.type.ExactJson;
import io.taffrail.connect.type.RecordMismatch;
import io.taffrail.connect.type.TypeNotation;
import io.taffrail.connect.worker.Unavailable;
import io.taffrail.schema.SchemaHeader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Builds the row of each record, with the columns that identify it. */
public final class Rows {

    private static final String TOPIC = "_kafka_topic";
    private static final String PARTITION = "_kafka_partition";
    private static final String OFFSET = "_kafka_offset";
    private static final String TIMESTAMP = "_kafka_timestamp";
    private static final String KEY = "_kafka_key";
    private static final String TOMBSTONE = "_kafka_tombstone";

    private static final Fields METADATA =
            TypeNotation.parse(
"""
{"%s":"string","%s":"int","%s":"long","%s":"timestamp","%s":"string","%s":"boolean"}
"""
                            .formatted(TOPIC, PARTITION, OFFSET, TIMESTAMP, KEY, TOMBSTONE));

    /** With the timestamp, a recreated topic does not overwrite the rows of the old one. */
    private static final List<String> POSITION = List.of(TOPIC, PARTITION, OFFSET, TIMESTAMP);

    private final StoredRecords stored;
    private final boolean isKeyed;
    private final boolean keysMatch;
    private final List<String> primaryKey;
    private final Fields metadata;
    private final Columns columns;
    private @Nullable Schema keySchema;

    public Rows(Destination destination, StoredRecords stored, RowSettings settings) {
        boolean canUpdate = destination.dialect() == Dialect.POSTGRES;
        this.stored = stored;
        this.keysMatch =
                settings.keysMatch() || METADATA.byName().keySet().containsAll(settings.key());
        this.isKeyed = !settings.key().isEmpty();
        if (isKeyed && !canUpdate) {
            throw new ConfigException("Iceberg's sink only appends rows, so it takes no key.");
        }
        this.primaryKey = isKeyed || !canUpdate ? settings.key() : POSITION;
        this.metadata = isKeyed ? METADATA.only(primaryKey::contains) : METADATA;
        Optional<Table> table = destination.read();
        if (canUpdate
                && table.isPresent()
                && !table.get().keys().contains(Set.copyOf(primaryKey))) {
            throw new ConfigException(
                    "The table exists, but has no primary key or unique index on %s. Name its key with --key, or choose another --table."
                            .formatted(String.join(", ", primaryKey)));
        }
        this.columns =
                new Columns(
                        destination,
                        table.orElse(Table.MISSING),
                        settings.columns()
                                .only(name -> !metadata.byName().containsKey(name))
                                .plus(metadata),
                        settings.isOnlyTask());
    }

    /** The columns that hold the records' fields. */
    public Fields columns() {
        return columns.types().only(name -> !metadata.byName().containsKey(name));
    }

    /**
     * @throws RecordMismatch with the record's position
     */
    public SinkRecord convert(SinkRecord record) {
        try {
            boolean isDeletion = isKeyed && record.value() == null;
            Decoded value = isDeletion ? deletedKey(record) : value(stored, record);
            var json = (ObjectNode) value.json();
            metadata.byName().keySet().forEach(name -> addMetadata(json, name, record));
            for (String name : primaryKey) {
                if (!json.hasNonNull(name)) {
                    throw new RecordMismatch(
                                    "it is missing or null, but is part of the table's key")
                            .within(name);
                }
            }
            if (isDeletion && !keysMatch) {
                throw new RecordMismatch(
                        "a tombstone cannot identify its row, because the records' keys may differ from the table's. If they are the same, add -c transforms.row.keys.match=true");
            }
            if (!isDeletion && keysMatch && !hasKeyOf(record, json)) {
                // As a dead letter, this record would leave later tombstones to delete unrelated
                // rows.
                throw new Unavailable(
                        "The sink's settings do not match its topic",
                        new RecordMismatch(
                                        "the record's key differs from its fields "
                                                + primaryKey
                                                + ". Repeat the sink command to accept such records, but no tombstones")
                                .at(record));
            }
            Struct row = columns.convert(json, value.declared());
            Struct key = primaryKey.isEmpty() ? null : keyOf(row);

            // The JDBC sink fails on repeated headers, and needs a schema even for a deletion.
            return record.newRecord(
                    record.topic(),
                    record.kafkaPartition(),
                    keySchema,
                    key,
                    row.schema(),
                    isDeletion ? null : row,
                    record.timestamp(),
                    new ConnectHeaders());
        } catch (RecordMismatch e) {
            throw e.at(record);
        }
    }

    /** The value as an object, which is empty for a tombstone. */
    public static Decoded value(StoredRecords stored, SinkRecord record) {
        if (!(record.value() instanceof byte[] data)) {
            return new Decoded(JsonNodeFactory.instance.objectNode(), null);
        }
        Decoded value =
                Objects.requireNonNullElseGet(
                        decode(stored, record, false, data),
                        () -> new Decoded(ExactJson.parse(data), null));
        if (!value.json().isObject()) {
            throw new RecordMismatch("the value is not an object, so it has no columns");
        }
        return value;
    }

    private static @Nullable Decoded decode(
            StoredRecords stored, SinkRecord record, boolean isKey, byte[] data) {
        Header id = record.headers().lastWithName(SchemaHeader.name(isKey));
        return stored.decode(
                record.originalTopic(), isKey, id == null ? null : (byte[]) id.value(), data);
    }

    private void addMetadata(ObjectNode row, String name, SinkRecord record) {
        if (row.has(name)) {
            throw new RecordMismatch("the name is reserved for the record's metadata").within(name);
        }
        switch (name) {
            case TOPIC -> row.put(name, record.originalTopic());
            case PARTITION -> row.put(name, record.originalKafkaPartition());
            case OFFSET -> row.put(name, record.originalKafkaOffset());
            case TIMESTAMP ->
                    row.put(
                            name,
                            Instant.ofEpochMilli(Objects.requireNonNullElse(record.timestamp(), 0L))
                                    .toString());
            case KEY -> row.put(name, keyText(record));
            default -> row.put(name, record.value() == null);
        }
    }

    private @Nullable String keyText(SinkRecord record) {
        if (!(record.key() instanceof byte[] data)) {
            return null;
        }
        Decoded key = decode(stored, record, true, data);
        if (key != null) {
            return key.json().isString() ? key.json().stringValue() : key.json().toString();
        }
        return Objects.requireNonNullElseGet(
                StoredRecords.text(data), () -> "\\x" + HexFormat.of().formatHex(data));
    }

    /**
     * A tombstone has only its key: an object with the key columns, or the value of the only one.
     */
    private Decoded deletedKey(SinkRecord record) {
        ObjectNode row = JsonNodeFactory.instance.objectNode();
        List<String> fields =
                primaryKey.stream().filter(name -> !metadata.byName().containsKey(name)).toList();
        String text = keyText(record);
        if (text != null && !fields.isEmpty() && text.startsWith("{")) {
            row.setAll(
                    ((ObjectNode) ExactJson.parse(text.getBytes(StandardCharsets.UTF_8)))
                            .retain(fields));
        } else if (text != null && fields.size() == 1 && text.startsWith("\"")) {
            row.set(fields.getFirst(), ExactJson.parse(text.getBytes(StandardCharsets.UTF_8)));
        } else if (fields.size() == 1) {
            row.put(fields.getFirst(), text);
        }
        return new Decoded(row, null);
    }

    /**
     * If records have the key of a customer and rows that of an order, a tombstone would delete an
     * unrelated row.
     */
    public boolean hasKeyOf(SinkRecord record, JsonNode value) {
        try {
            return !isKeyed
                    || record.key() == null
                    || deletedKey(record)
                            .json()
                            .propertyStream()
                            .allMatch(each ->
                                    !value.hasNonNull(each.getKey())
                                            || comparable(each.getValue())
                                                    .equals(comparable(value.path(each.getKey()))));
        } catch (RecordMismatch unreadableKey) {
            return false;
        }
    }

    private static String comparable(JsonNode part) {
        return part.isBigDecimal() ? part.asString().replaceFirst("\\.0+$", "") : part.asString("");
    }

    private Struct keyOf(Struct row) {
        if (keySchema == null) {
            SchemaBuilder builder = SchemaBuilder.struct();
            primaryKey.forEach(name -> builder.field(name, row.schema().field(name).schema()));
            keySchema = builder.build();
        }
        var key = new Struct(keySchema);
        primaryKey.forEach(name -> key.put(name, row.get(name)));
        return key;
    }
}

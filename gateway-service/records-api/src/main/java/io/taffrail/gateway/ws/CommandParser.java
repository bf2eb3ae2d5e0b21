package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupOptions;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonFields;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordEnvelope;
import io.taffrail.gateway.rest.write.FrameKey;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.OnReset;
import io.taffrail.gateway.stream.OnSlow;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.gateway.stream.RecordShape;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.TransactionReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses a text frame as a command. An unknown field is rejected if it could change the meaning of
 * the command.
 */
final class CommandParser {

    private static final int BATCH_MAX = 10_000;

    /**
     * The fields of each command, besides {@code type} and {@code id}. Commands without additional
     * fields are not listed, because an unknown field cannot change their meaning.
     */
    private static final Map<String, Set<String>> KNOWN_FIELDS =
            Map.of(
                    "subscribe",
                    Set.of(
                            "topics",
                            "partitions",
                            "from",
                            "resume",
                            "group",
                            "ack",
                            "format",
                            "filter",
                            "credit",
                            "batch",
                            "on_slow",
                            "on_reset",
                            "isolation"),
                    "credit",
                    Set.of("records", "bytes"),
                    "seek",
                    Set.of("from", "resume"),
                    "ack",
                    Set.of("offsets"),
                    "produce",
                    Set.of("topic", "records", "acks", FrameKey.FIELD),
                    "transaction",
                    Set.of("records", "offsets", FrameKey.FIELD),
                    "lag",
                    Set.of("group"));

    private CommandParser() {}

    /**
     * A JSON object that is not a valid command. {@code id} is the operation's id, if it could be
     * read.
     */
    static final class Malformed extends Exception {
        private static final long serialVersionUID = 1L;

        private final String id;

        Malformed(String id, String message) {
            super(message, null, false, false);
            this.id = id;
        }

        String id() {
            return id;
        }
    }

    /**
     * Parses a range that {@link JsonObject#isObject} has accepted.
     *
     * @param caller the sender of the command
     */
    static Command parse(byte[] bytes, int from, int to, CallerAccess caller, long nowMs)
            throws Malformed {
        JsonFields fields = JsonFields.of(new JsonObject(bytes, from, to));
        String id = fields.text("id", "");
        String type = fields.text("type", "");
        try {
            Command ofQueue = QueueCommands.parse(type, id, fields);
            if (ofQueue != null) {
                return ofQueue;
            }
            requireKnown(type, fields);
            return switch (type) {
                case "subscribe" -> subscribe(id, fields, caller, nowMs);
                case "credit" ->
                        new Command.Grant(
                                id, fields.number("records", 0), fields.number("bytes", 0));
                case "seek" -> new Command.Seek(id, position(fields, "", nowMs));
                case "ack" -> new Command.Ack(id, acknowledged(fields, bytes));
                case "pause" -> new Command.Pause(id);
                case "resume" -> new Command.Resume(id);
                case "unsubscribe" -> new Command.Unsubscribe(id);
                case "produce" -> produce(id, fields, bytes, nowMs);
                case "transaction" -> transaction(id, fields, bytes, from, to, nowMs);
                case "lag" -> {
                    String group = fields.text("group", "");
                    yield new Command.WatchLag(id, group.isEmpty() ? null : group);
                }
                case "auth" -> new Command.Authenticate(id, fields.text("token", ""));
                case "ping" -> new Command.Ping(id);
                default ->
                        throw new IllegalArgumentException(
                                "unknown type \""
                                        + type
                                        + "\": use subscribe, credit, ack, seek, pause, resume, unsubscribe, produce, transaction,"
                                        + " lag, nack, reject, renew, auth or ping");
            };
        } catch (IllegalArgumentException e) {
            String why = String.valueOf(e.getMessage());
            if (type.equals("produce") || type.equals("transaction")) {
                return new Command.InvalidWrite(id, why, offsetsOnly(fields, bytes));
            }
            throw new Malformed(id, why);
        }
    }

    private static @Nullable AtomicWrite offsetsOnly(JsonFields fields, byte[] bytes) {
        JsonObject offsets = fields.get("offsets");
        if (offsets == null || (offsets.isObject() && !offsets.object().next())) {
            return new AtomicWrite(List.of(), Map.of());
        }
        try {
            return TransactionReader.read(bytes, null, offsets, 0);
        } catch (IllegalArgumentException unreadable) {
            return null;
        }
    }

    private static void requireKnown(String type, JsonFields fields) {
        Set<String> known = KNOWN_FIELDS.get(type);
        if (known != null) {
            Set<String> all = new HashSet<>(known);
            all.add("type");
            all.add("id");
            fields.only(type, all);
        }
    }

    private static Command subscribe(
            String id, JsonFields fields, CallerAccess caller, long nowMs) {
        List<String> topics = fields.texts("topics", "an array such as [\"orders\"]");
        if (topics == null) {
            throw new IllegalArgumentException("subscribe requires \"topics\":[\"name\",..]");
        }
        List<Integer> partitions = partitions(fields);
        GroupOptions group =
                GroupOptions.parse(fields.text("group", ""), fields.text("ack", ""), partitions);
        long batchMax =
                fields.object("batch", "{\"max\":100}")
                        .only("batch", Set.of("max"))
                        .number("max", SubscribeOptions.BATCH_MAX_DEFAULT);
        if (batchMax < 1 || batchMax > BATCH_MAX) {
            throw new IllegalArgumentException(
                    "batch.max " + batchMax + " is outside the range 1 to " + BATCH_MAX);
        }
        var options =
                new SubscribeOptions(
                        ReadPermission.ofSubscriber(
                                caller, topics, group == null ? null : group.group()),
                        partitions,
                        from(fields, group, nowMs),
                        encoding(fields),
                        filter(fields.get("filter")),
                        fields.option(
                                "on_slow", OnSlow.BLOCK, OnSlow::parse, "block, skip or close"),
                        fields.option(
                                "on_reset",
                                OnReset.EARLIEST,
                                OnReset::parse,
                                "earliest, latest or close"),
                        (int) batchMax,
                        SubscribeOptions.NO_LIMIT,
                        fields.option(
                                "isolation",
                                Isolation.COMMITTED,
                                Isolation::parse,
                                Isolation.NAMES));
        JsonObject credit = fields.get("credit");
        if (credit == null || !credit.isObject()) {
            long records = fields.number("credit", Credit.UNLIMITED);
            return new Command.Subscribe(id, options, group, records, Credit.UNLIMITED);
        }
        JsonFields credits =
                JsonFields.of(credit.object()).only("credit", Set.of("records", "bytes"));
        return new Command.Subscribe(
                id,
                options,
                group,
                credits.number("records", Credit.UNLIMITED),
                credits.number("bytes", Credit.UNLIMITED));
    }

    private static StartPosition from(JsonFields fields, @Nullable GroupOptions group, long nowMs) {
        if (group == null) {
            return position(fields, "latest", nowMs);
        }
        return !fields.has("resume") && fields.text("from", "").equals(GroupOptions.COMMITTED)
                ? new StartPosition.Latest()
                : GroupOptions.checked(position(fields, "latest", nowMs));
    }

    /** {@code "format":{"key":"auto","value":"auto"}} for records, or {@code "cloudevents"}. */
    static Encoding encoding(JsonFields fields) {
        JsonObject format = fields.get("format");
        if (format != null && format.isString()) {
            return fields.option(
                            "format", false, RecordShape::isCloudEvents, "records or cloudevents")
                    ? Encoding.events(Framing.ELEMENT, RecordShape.ofEvents(Framing.ELEMENT))
                    : Encoding.auto(Framing.ELEMENT);
        }
        JsonFields formats =
                fields.object("format", "{\"key\":\"auto\",\"value\":\"auto\"}")
                        .only("format", Set.of("key", "value"));
        String allowed = DataFormat.NAMES;
        return new Encoding(
                formats.option("key", DataFormat.AUTO, DataFormat::parse, allowed),
                formats.option("value", DataFormat.AUTO, DataFormat::parse, allowed),
                Framing.ELEMENT);
    }

    private static Command produce(String id, JsonFields fields, byte[] bytes, long nowMs) {
        String topic = fields.text("topic", "");
        JsonObject array = fields.get("records");
        if (topic.isEmpty() || array == null || !array.isArray()) {
            throw new IllegalArgumentException(
                    "produce requires \"topic\":\"name\" and \"records\":[{\"value\":..},..]");
        }
        List<NewRecord> records = new ArrayList<>();
        JsonArray each = array.array();
        while (each.next()) {
            try {
                records.add(RecordEnvelope.parse(bytes, each.start(), each.end(), nowMs));
            } catch (RecordEnvelope.Malformed e) {
                throw new IllegalArgumentException(
                        "record " + records.size() + ": " + e.getMessage(), e);
            }
        }
        ProduceAcks acks =
                fields.option("acks", ProduceAcks.ALL, ProduceAcks::parse, "all, 1 or 0");
        JsonObject key = fields.get(FrameKey.FIELD);
        return new Command.Produce(
                id,
                topic,
                acks,
                records,
                key == null ? null : FrameKey.ofRecords(key, topic, acks, array.raw()));
    }

    private static Command transaction(
            String id, JsonFields fields, byte[] bytes, int from, int to, long nowMs) {
        JsonObject key = fields.get(FrameKey.FIELD);
        return new Command.Transact(
                id,
                TransactionReader.read(bytes, fields.get("records"), fields.get("offsets"), nowMs),
                key == null
                        ? null
                        : FrameKey.ofTransaction(
                                key,
                                JsonObject.without(
                                        Set.of("type", "id", FrameKey.FIELD), bytes, from, to)));
    }

    /** {@code "offsets":[{"topic":"t","partition":0,"offset":42}]}. */
    private static Map<TopicPartition, Long> acknowledged(JsonFields fields, byte[] bytes) {
        JsonObject array = fields.get("offsets");
        if (array == null || !array.isArray()) {
            throw new IllegalArgumentException(
                    "ack requires \"offsets\":[{\"topic\":\"name\",\"partition\":0,\"offset\":42},..]");
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        JsonArray each = array.array();
        while (each.next()) {
            if (!each.isObject()) {
                throw new IllegalArgumentException(
                        "offset "
                                + each.text()
                                + " is not an object with topic, partition and offset");
            }
            JsonFields entry = JsonFields.of(new JsonObject(bytes, each.start(), each.end()));
            boolean isWhole = entry.has("topic") && entry.has("partition") && entry.has("offset");
            long partition = entry.number("partition", 0);
            if (!isWhole || partition > Integer.MAX_VALUE) {
                throw new IllegalArgumentException(
                        "each offset requires topic, partition and offset");
            }
            offsets.merge(
                    new TopicPartition(entry.text("topic", ""), (int) partition),
                    entry.number("offset", 0),
                    Math::max);
        }
        return offsets;
    }

    private static StartPosition position(JsonFields fields, String otherwise, long nowMs) {
        JsonObject resume = fields.get("resume");
        if (resume != null) {
            return StartPosition.parse("resume:" + resume.text(), nowMs);
        }
        JsonObject from = fields.get("from");
        return from != null && from.isObject()
                ? offsets(from.object())
                : StartPosition.parse(fields.text("from", otherwise), nowMs);
    }

    /** {@code {"offsets":{"topic":{"0":42}}}}. */
    private static StartPosition offsets(JsonObject from) {
        String example = "{\"topic\":{\"0\":42}}";
        JsonFields fields = JsonFields.of(from).only("from", Set.of("offsets"));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        JsonFields topics = fields.object("offsets", example);
        for (String topic : topics.byName().keySet()) {
            JsonFields partitions = topics.object(topic, "an object such as {\"0\":42}");
            for (String partition : partitions.byName().keySet()) {
                offsets.put(
                        new TopicPartition(topic, partition(partition)),
                        partitions.number(partition, 0));
            }
        }
        return new StartPosition.At(offsets);
    }

    private static @Nullable RecordFilter filter(@Nullable JsonObject filter) {
        if (filter == null) {
            return null;
        }
        if (filter.isArray()) {
            return RecordFilter.parse(JsonFields.texts(filter));
        }
        if (!filter.isObject()) {
            return RecordFilter.parse(List.of(filter.text()));
        }
        List<String> conditions = new ArrayList<>();
        JsonObject each = filter.object();
        while (each.next()) {
            // The quotes keep a pointer's value literal.
            boolean isQuoted = each.name().startsWith("/") && each.isString();
            conditions.add(
                    each.name()
                            + "="
                            + (isQuoted
                                    ? new String(each.raw(), StandardCharsets.UTF_8)
                                    : each.text()));
        }
        return RecordFilter.parse(conditions);
    }

    private static List<Integer> partitions(JsonFields fields) {
        List<String> texts = fields.texts("partitions", "an array of numbers such as [0,1]");
        return texts == null ? List.of() : texts.stream().map(CommandParser::partition).toList();
    }

    private static int partition(String text) {
        try {
            return Integer.parseUnsignedInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "partition " + text + " is not a non-negative integer", e);
        }
    }
}

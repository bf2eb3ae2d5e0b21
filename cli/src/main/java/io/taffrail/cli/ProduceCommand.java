package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.InputFile;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.schema.ClusterSchemas;
import io.taffrail.cli.schema.CsvInput;
import io.taffrail.cli.schema.RegistryTopicScan;
import io.taffrail.cli.schema.TopicRecords;
import io.taffrail.schema.csv.CsvRecords;
import io.taffrail.schema.format.DataType;
import io.taffrail.text.TextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;

/**
 * {@code taffrail produce TOPIC [VALUE…]}: one record per argument, whole file, or line of standard
 * input.
 */
@Command(
        name = "produce",
        description = {
            "Produce one record for each argument, or for each line of standard input.",
            "@FILE sends a file as one record, and @- sends all of standard input as"
                    + " one record. Use @@ for a value that starts with @."
        },
        mixinStandardHelpOptions = true)
final class ProduceCommand implements Callable<Integer> {

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic name.")
    private String topic = "";

    @Parameters(
            index = "1..*",
            paramLabel = "VALUE",
            arity = "0..*",
            description = "A record value, or @FILE for the contents of a file.")
    private List<String> values = List.of();

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "The key of every record.")
    private @Nullable String key;

    @Option(
            names = {"-K", "--key-separator"},
            paramLabel = "TEXT",
            description = "Split each line into a key and a value at this separator.")
    private @Nullable String keySeparator;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "The target partition (default: chosen by key).")
    private @Nullable Integer partition;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description =
                    "A header to add to every record. Repeatable. Without =VALUE, the value is null.")
    private List<String> headers = List.of();

    @Option(
            names = "--tombstone",
            description =
                    "Send tombstones: one for the key of -k, or one for each argument or line, which is then a key.")
    private boolean isTombstone;

    @Option(
            names = "--records",
            description =
                    "Each line is a record as `consume --stored --format json` or the HTTP API exports it. Its bytes, headers, timestamp and partition are preserved.")
    private boolean isRecords;

    @Option(
            names = "--text",
            description = "Lines are plain text (default: if the first one is JSON, all must be).")
    private boolean isText;

    @Option(
            names = {"-z", "--compression"},
            paramLabel = "none|gzip|snappy|lz4|zstd",
            defaultValue = "none",
            description = "The compression codec (default: ${DEFAULT-VALUE}).")
    private String compression = "none";

    @Option(
            names = "--acks",
            paramLabel = "all|1|0",
            defaultValue = "all",
            description = "The producer's acks setting (default: ${DEFAULT-VALUE}).")
    private String acks = "all";

    @Option(
            names = "--stored",
            description =
                    "Send the bytes unchanged, even if the topic has a schema"
                            + " (default: serialize with the topic's latest schema from the"
                            + " registry).")
    private boolean isAsStored;

    @Option(names = "--dry-run", description = "Validate the records without producing them.")
    private boolean dryRun;

    @Option(
            names = "--encoding",
            paramLabel = "CHARSET",
            description =
                    "The encoding of lines, record objects or CSV without a byte-order mark (default: UTF-8).")
    private @Nullable Charset encoding;

    @ArgGroup(exclusive = false, heading = "CSV:%n")
    private @Nullable CsvInput csv;

    @ArgGroup(exclusive = false, heading = "Delayed delivery:%n")
    private @Nullable DeliveryOptions delivery;

    private TopicRecords records = TopicRecords.PLAIN;

    /** Looked up at the first record of {@code --records} that needs them. */
    private @Nullable TopicRecords importSchemas;

    private boolean isCompacted;

    /** The lines of a redirected file that were validated before the first was sent. */
    private long checkedLines;

    /** The last line of standard input that was sent. */
    private @Nullable String lastLine;

    @Override
    public Integer call() throws IOException {
        requireCompatibleOptions();
        Map<String, String> delayed =
                delivery == null
                        ? Map.of()
                        : delivery.fields(
                                csv == null && (values.size() == 1 || isTombstone && key != null));
        ProduceTarget target;
        try (Admin admin = cluster.admin()) {
            target = ProduceTarget.of(admin, topic, dryRun);
            isCompacted = target.isCompacted();
            if (!isAsStored
                    && !isRecords
                    && (cluster.isGatewayNamed()
                            || RegistryTopicScan.mayHaveSchema(cluster, admin, topic))) {
                records = schemas();
            }
        }
        boolean isCompressed = !compression.equals("none");
        long nowMs = Clock.systemUTC().millis();
        Sink check = (record, place) -> target.check(record, isCompressed, place, nowMs);
        if (dryRun) {
            var count = new AtomicLong();
            readAll(check, _ -> count.incrementAndGet());
            reportDryRun(count.get());
            return 0;
        }
        if (csv == null && values.isEmpty() && !(isTombstone && key != null)) {
            RedirectedInput.readAhead(in -> checkedLines = readLines(in, check));
        }
        try (ProduceSender sender =
                records.hasKeyVersions() || !delayed.isEmpty()
                        ? new GatewaySender(
                                cluster.requireGateway(),
                                topic,
                                delayed,
                                result -> DeliveryOptions.print(output, topic, result))
                        : new RecordSender(
                                target.configure(cluster.properties(), acks, compression))) {
            try {
                readAll(check, sender::send);
            } catch (CommandFailure | TextException | IOException invalid) {
                sender.finish();
                long appended = sender.acknowledged();
                throw new CommandFailure(
                        invalid.getMessage()
                                + (appended == 0
                                        ? ""
                                        : " ("
                                                + appended
                                                + " earlier records were appended)"
                                                + continuation()));
            }
            sender.finish();
            report(sender.last(), sender.acknowledged());
        }
        return 0;
    }

    private String continuation() {
        return lastLine == null ? "" : " To avoid duplicates, continue after " + lastLine + ".";
    }

    private void requireCompatibleOptions() {
        if (!List.of("all", "-1", "1", "0").contains(acks)
                || !List.of("none", "gzip", "snappy", "lz4", "zstd").contains(compression)) {
            throw new CommandFailure(
                    "Invalid --acks %s or --compression %s. Use all, 1 or 0, and none, gzip, snappy, lz4 or zstd."
                            .formatted(acks, compression));
        }
        if (partition != null && partition < 0) {
            throw new CommandFailure(
                    "Invalid --partition " + partition + ". Partitions start at 0.");
        }
        if (isRecords
                && (isTombstone || key != null || keySeparator != null || !headers.isEmpty())) {
            throw new CommandFailure(
                    "--records cannot be combined with -k, -K, -H or --tombstone.");
        }
        if (csv != null
                && (isRecords
                        || isTombstone
                        || keySeparator != null
                        || key != null && csv.hasKeyColumn())) {
            throw new CommandFailure(
                    "--csv cannot be combined with --records, --tombstone or -K, nor --key-column with -k.");
        }
        if (isText && (csv != null || isRecords)) {
            throw new CommandFailure("--text cannot be combined with --csv or --records.");
        }
        if (delivery != null && (isRecords || !List.of("all", "-1").contains(acks))) {
            throw new CommandFailure(
                    "A scheduled record gets the time of its delivery, and is written with acks=all. Omit --records and --acks.");
        }
        if (key != null && keySeparator != null) {
            throw new CommandFailure("-k and -K are mutually exclusive.");
        }
        if (isTombstone && (keySeparator != null || key != null && !values.isEmpty())) {
            throw new CommandFailure(
                    "A tombstone has no value. Use -k KEY without values, or give only keys.");
        }
    }

    private TopicRecords schemas() {
        try {
            return TopicRecords.of(new ClusterSchemas(cluster), topic, isCompacted);
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    "Cannot look up the schema of topic %s, so nothing was sent (--stored sends the bytes without a schema): %s"
                            .formatted(topic, e.getMessage()));
        }
    }

    private void reportDryRun(long count) {
        if (output.isJson()) {
            Output.json(Map.of("topic", topic, "records", count, "dry_run", true));
        } else {
            System.err.printf("would append %d records to %s%n", count, topic);
        }
    }

    private void readAll(Sink check, Consumer<ProducerRecord<byte[], byte[]>> send)
            throws IOException {
        Sink sink =
                (record, place) -> {
                    check.accept(record, place);
                    send.accept(record);
                };
        if (csv != null) {
            csv.read(
                    values, encoding, records, row -> accept(row, check), row -> accept(row, sink));
            return;
        }
        if (isTombstone && key != null) {
            accept(utf8(key), null, "the argument", sink);
            return;
        }
        if (values.isEmpty()) {
            var _ =
                    readLines(
                            System.in,
                            (record, place) -> {
                                sink.accept(record, place);
                                lastLine = place;
                            });
        }
        for (String value : values) {
            if (value.startsWith("@@")) {
                read(bytes(value.substring(1)), "the argument", sink);
            } else if (value.startsWith("@") && value.length() > 1) {
                readWhole(contents(value.substring(1)), value.substring(1), sink);
            } else {
                read(bytes(value), "the argument", sink);
            }
        }
    }

    /** A value keeps its bytes, but record objects are text. */
    private byte[] contents(String file) throws IOException {
        String remedy = "To send the text @%1$s, use @@%1$s.".formatted(file);
        try (InputStream in = InputFile.open(file, remedy)) {
            return isRecords
                    ? bytes(InputFile.decoder(file).reader(in, encoding).readAllAsString())
                    : in.readAllBytes();
        }
    }

    private long readLines(InputStream in, Sink sink) throws IOException {
        return new LineInput(
                        isText,
                        this::canBeRecord,
                        this::valueOf,
                        (line, place) -> read(bytes(line), place, sink))
                .read(
                        new TextLines(InputFile.decoder(InputFile.STANDARD_INPUT), in, encoding),
                        checkedLines);
    }

    private String valueOf(String line) {
        return keySeparator == null || !line.contains(keySeparator)
                ? line
                : line.substring(line.indexOf(keySeparator) + keySeparator.length());
    }

    private boolean canBeRecord(String blankLine) {
        if (isRecords || isTombstone) {
            return false;
        }
        return keySeparator == null
                ? records.acceptsValue(bytes(blankLine))
                : blankLine.contains(keySeparator);
    }

    /** Receives each record as it is read. */
    private interface Sink {
        void accept(ProducerRecord<byte[], byte[]> record, String place);
    }

    /**
     * @param place the location in the input, for error messages
     */
    private void read(byte[] text, String place, Sink sink) {
        if (keySeparator == null) {
            readWhole(text, place, sink);
            return;
        }
        String line = new String(text, StandardCharsets.UTF_8);
        int at = line.indexOf(keySeparator);
        if (at < 0) {
            throw new CommandFailure(
                    place
                            + " ('"
                            + line
                            + "') does not contain the key separator '"
                            + keySeparator
                            + "'.");
        }
        accept(
                bytes(line.substring(0, at)),
                bytes(line.substring(at + keySeparator.length())),
                place,
                sink);
    }

    private void readWhole(byte[] input, String place, Sink sink) {
        if (isRecords) {
            parseRecords(input, place).forEach(record -> sink.accept(record, place));
        } else if (isTombstone) {
            accept(input, null, place, sink);
        } else {
            accept(utf8(key), input, place, sink);
        }
    }

    /** An export does not contain the schema, so the target topic must have one. */
    private byte[] serialize(boolean isKey, byte[] json, String place) {
        if (importSchemas == null) {
            importSchemas = isAsStored ? TopicRecords.PLAIN : schemas();
        }
        if ((isKey ? importSchemas.keys() : importSchemas.values()).isEmpty()
                || (isKey && importSchemas.hasKeyVersions())) {
            throw new IllegalArgumentException(
                    "it was decoded with a schema. Export it with key_format=base64&value_format=base64, or register one schema as %s-%s"
                            .formatted(topic, isKey ? "key" : "value"));
        }
        return Objects.requireNonNull(
                isKey ? importSchemas.key(json, place) : importSchemas.value(json, place));
    }

    private List<ProducerRecord<byte[], byte[]>> parseRecords(byte[] line, String place) {
        try {
            return FoundRecord.toProduce(
                    line, topic, partition, (isKey, json) -> serialize(isKey, json, place));
        } catch (IllegalArgumentException | JacksonException | DateTimeException e) {
            throw new CommandFailure(
                    place
                            + " is not a valid record: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private void accept(CsvRecords.Converted row, Sink sink) {
        accept(row.key() == null ? utf8(key) : row.key(), row.value(), "line " + row.line(), sink);
    }

    /** Serializes a record and passes it to the sink. */
    private void accept(
            byte @Nullable [] recordKey, byte @Nullable [] value, String place, Sink sink) {
        var record =
                new ProducerRecord<byte[], byte[]>(
                        topic,
                        partition,
                        records.key(recordKey, place),
                        records.value(value, place));
        for (String header : headers) {
            String[] parts = header.split("=", 2);
            record.headers().add(parts[0], parts.length == 1 ? null : bytes(parts[1]));
        }
        // A value that a schema has encoded starts with a zero byte.
        if (isText
                && record.value() != null
                && DataType.mayBeScalar(record.value())
                && DataType.needsHeader(record.value())
                && record.headers().lastHeader(DataType.HEADER) == null) {
            record.headers().add(DataType.HEADER, DataType.TEXT.headerValue());
        }
        sink.accept(record, place);
    }

    private void report(@Nullable RecordMetadata metadata, long acknowledged) {
        if (metadata == null) {
            return;
        }
        if (output.isJson()) {
            Output.json(
                    Map.of(
                            "topic", metadata.topic(),
                            "partition", metadata.partition(),
                            "offset", metadata.offset(),
                            "records", acknowledged));
        } else if (acknowledged == 1) {
            System.err.printf(
                    "appended to %s[%d]@%d%n",
                    metadata.topic(), metadata.partition(), metadata.offset());
        } else {
            System.err.printf(
                    "appended %d records, the last at %s[%d]@%d%n",
                    acknowledged, metadata.topic(), metadata.partition(), metadata.offset());
        }
    }

    private static byte @Nullable [] utf8(@Nullable String text) {
        return text == null ? null : bytes(text);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

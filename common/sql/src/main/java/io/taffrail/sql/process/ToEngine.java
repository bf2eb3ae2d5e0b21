package io.taffrail.sql.process;

import io.taffrail.sql.ScannedRecord;
import io.taffrail.sql.ScannedRecord.Header;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The messages to an engine process: a statement, and then the responses to its requests. */
sealed interface ToEngine {

    /** Records arrive in batches of 8 MB, which the last record may exceed. */
    int BYTES_MAX = 32 << 20;

    /** Begins a statement. */
    record Run(String sql) implements ToEngine {}

    /** The names of topics. */
    record Names(List<String> names) implements ToEngine {}

    /** A topic was opened, and has approximately this many records. */
    record Opened(long records) implements ToEngine {}

    /** The next records; empty at the end. */
    record Records(List<ScannedRecord> records) implements ToEngine {}

    /** The description of a topic's newest schema; empty if it has none. */
    record Type(String description) implements ToEngine {}

    record Done() implements ToEngine {}

    /** The statement cannot continue. The parent process keeps the reason. */
    record Rejected() implements ToEngine {}

    default void write(WireWriter out) throws IOException {
        switch (this) {
            case Run(String sql) -> {
                out.kind('S');
                out.text(sql);
            }
            case Names(List<String> names) -> {
                out.kind('N');
                out.list(names, out::text);
            }
            case Opened(long records) -> {
                out.kind('O');
                out.number(records);
            }
            case Records(List<ScannedRecord> records) -> {
                out.kind('R');
                // Records share a few descriptions, which are far longer than they are.
                List<String> types =
                        records.stream()
                                .map(ScannedRecord::valueType)
                                .filter(Objects::nonNull)
                                .distinct()
                                .toList();
                out.list(types, out::text);
                out.list(records, each -> write(out, each, types));
            }
            case Type(String description) -> {
                out.kind('T');
                out.text(description);
            }
            case Done() -> out.kind('D');
            case Rejected() -> out.kind('X');
        }
        out.end();
    }

    static ToEngine read(WireReader in) throws IOException {
        char kind = in.kind();
        return switch (kind) {
            case 'S' -> new Run(in.text());
            case 'N' -> new Names(in.list(in::text));
            case 'O' -> new Opened(in.longNumber());
            case 'R' -> {
                List<String> types = in.list(in::text);
                yield new Records(in.list(() -> record(in, types)));
            }
            case 'T' -> new Type(in.text());
            case 'D' -> new Done();
            case 'X' -> new Rejected();
            default ->
                    throw new IOException(
                            "unknown message type " + (int) kind + " for the SQL engine");
        };
    }

    private static void write(WireWriter out, ScannedRecord record, List<String> types)
            throws IOException {
        out.number(record.partition());
        out.number(record.offset());
        out.number(record.timestampMs());
        out.bytes(record.key());
        out.bytes(record.value());
        String type = record.valueType();
        out.number(type == null ? WireReader.NULL : types.indexOf(type));
        out.list(
                record.headers(),
                header -> {
                    out.text(header.name());
                    out.bytes(header.value());
                });
    }

    private static ScannedRecord record(WireReader in, List<String> types) throws IOException {
        return new ScannedRecord(
                in.number(),
                in.longNumber(),
                in.longNumber(),
                in.bytesOrNull(),
                in.bytesOrNull(),
                type(in.number(), types),
                in.list(() -> new Header(in.text(), in.bytesOrNull())));
    }

    private static @Nullable String type(int index, List<String> types) {
        return index == WireReader.NULL ? null : types.get(index);
    }
}

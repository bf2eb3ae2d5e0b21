package io.taffrail.sql.process;

import io.taffrail.sql.TopicRecord;
import io.taffrail.sql.TopicRecord.Header;
import java.io.IOException;
import java.util.List;

/** What the process of the engine is told: a statement, and then the answers to its questions. */
sealed interface ToEngine {

    /** Records come in portions of 8 MB, of which the last record may be larger. */
    int BYTES_MAX = 32 << 20;

    /** Begins a statement. */
    record Run(String sql) implements ToEngine {}

    /** The names of topics. */
    record Names(List<String> names) implements ToEngine {}

    /** A topic was opened, and has about so many records. */
    record Opened(long records) implements ToEngine {}

    /** The next records; none at the end. */
    record Records(List<TopicRecord> records) implements ToEngine {}

    record Done() implements ToEngine {}

    /** The statement cannot go on. The reason stays where it arose. */
    record Refused() implements ToEngine {}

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
            case Records(List<TopicRecord> records) -> {
                out.kind('R');
                out.list(records, each -> write(out, each));
            }
            case Done() -> out.kind('D');
            case Refused() -> out.kind('X');
        }
        out.end();
    }

    static ToEngine read(WireReader in) throws IOException {
        char kind = in.kind();
        return switch (kind) {
            case 'S' -> new Run(in.text());
            case 'N' -> new Names(in.list(in::text));
            case 'O' -> new Opened(in.longNumber());
            case 'R' -> new Records(in.list(() -> record(in)));
            case 'D' -> new Done();
            case 'X' -> new Refused();
            default ->
                    throw new IOException(
                            "unknown message type " + (int) kind + " for the SQL engine");
        };
    }

    private static void write(WireWriter out, TopicRecord record) throws IOException {
        out.number(record.partition());
        out.number(record.offset());
        out.number(record.timestampMs());
        out.bytes(record.key());
        out.bytes(record.value());
        out.flag(record.hasSchema());
        out.list(
                record.headers(),
                header -> {
                    out.text(header.name());
                    out.bytes(header.value());
                });
    }

    private static TopicRecord record(WireReader in) throws IOException {
        return new TopicRecord(
                in.number(),
                in.longNumber(),
                in.longNumber(),
                in.bytesOrNull(),
                in.bytesOrNull(),
                in.flag(),
                in.list(() -> new Header(in.text(), in.bytesOrNull())));
    }
}

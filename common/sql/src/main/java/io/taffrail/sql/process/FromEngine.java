package io.taffrail.sql.process;

import io.taffrail.sql.RecordParts;
import io.taffrail.sql.ResultSink.ResultColumn;
import java.io.IOException;
import java.util.OptionalLong;

/**
 * The messages that an engine process sends for a statement: requests about topics, then the
 * outcome.
 */
sealed interface FromEngine {

    /** The rows of a result take up to 8 MB. */
    int BYTES_MAX = 12 << 20;

    /** Each gets one {@link ToEngine} in response. */
    sealed interface Request extends FromEngine {}

    /** Requests the topic names. */
    record ListTopics() implements Request {}

    /** See {@link io.taffrail.sql.AuthorizedTopics#onUnknown}. */
    record Unknown(String name) implements Request {}

    /** The topics that a statement opens are numbered from 0. */
    record Open(String topic, OptionalLong sinceMs) implements Request {}

    record Newest(int log) implements Request {}

    /** See {@link io.taffrail.sql.TopicLog#valueType}. */
    record GetType(int log) implements Request {}

    /**
     * @param scan a number that the engine chooses; its first request starts the scan
     */
    record Next(int log, int scan, RecordParts parts) implements Request {}

    /** Ends a scan early. */
    record Close(int scan) implements Request {}

    record Completed(SqlJsonResult result) implements FromEngine {}

    record Failed(String reason) implements FromEngine {}

    default void write(WireWriter out) throws IOException {
        switch (this) {
            case ListTopics() -> out.kind('n');
            case Unknown(String name) -> {
                out.kind('u');
                out.text(name);
            }
            case Open(String topic, OptionalLong sinceMs) -> {
                out.kind('o');
                out.text(topic);
                out.flag(sinceMs.isPresent());
                out.number(sinceMs.orElse(0));
            }
            case Newest(int log) -> {
                out.kind('l');
                out.number(log);
            }
            case Next(int log, int scan, RecordParts parts) -> {
                out.kind('r');
                out.number(log);
                out.number(scan);
                out.flag(parts.hasKey());
                out.flag(parts.hasValue());
            }
            case GetType(int log) -> {
                out.kind('t');
                out.number(log);
            }
            case Close(int scan) -> {
                out.kind('c');
                out.number(scan);
            }
            case Completed(SqlJsonResult response) -> {
                out.kind('a');
                out.list(
                        response.columns(),
                        column -> {
                            out.text(column.name());
                            out.text(column.type());
                        });
                out.bytes(response.rows());
                out.flag(response.hasMore());
                out.list(response.notes(), out::text);
            }
            case Failed(String why) -> {
                out.kind('f');
                out.text(why);
            }
        }
        out.end();
    }

    static FromEngine read(WireReader in) throws IOException {
        char kind = in.kind();
        return switch (kind) {
            case 'n' -> new ListTopics();
            case 'u' -> new Unknown(in.text());
            case 'o' -> {
                String topic = in.text();
                boolean hasTime = in.flag();
                long timeMs = in.longNumber();
                yield new Open(topic, hasTime ? OptionalLong.of(timeMs) : OptionalLong.empty());
            }
            case 'l' -> new Newest(in.number());
            case 'r' -> new Next(in.number(), in.number(), new RecordParts(in.flag(), in.flag()));
            case 't' -> new GetType(in.number());
            case 'c' -> new Close(in.number());
            case 'a' ->
                    new Completed(
                            new SqlJsonResult(
                                    in.list(() -> new ResultColumn(in.text(), in.text())),
                                    in.bytes(),
                                    in.flag(),
                                    in.list(in::text)));
            case 'f' -> new Failed(in.text());
            default ->
                    throw new IOException(
                            "unknown message type " + (int) kind + " from the SQL engine");
        };
    }
}

package io.taffrail.sql.process;

import io.taffrail.sql.ReadableTopics;
import io.taffrail.sql.RecordParts;
import io.taffrail.sql.RecordReader;
import io.taffrail.sql.ScannedRecord;
import io.taffrail.sql.SqlFailure;
import io.taffrail.sql.TopicLog;
import io.taffrail.sql.process.FromEngine.Close;
import io.taffrail.sql.process.FromEngine.GetType;
import io.taffrail.sql.process.FromEngine.ListTopics;
import io.taffrail.sql.process.FromEngine.Newest;
import io.taffrail.sql.process.FromEngine.Next;
import io.taffrail.sql.process.FromEngine.Open;
import io.taffrail.sql.process.FromEngine.Request;
import io.taffrail.sql.process.FromEngine.Unknown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/** Serves an engine process's requests about topics, for one statement. */
final class OpenedTopics implements AutoCloseable {

    private final ReadableTopics topics;
    private final List<TopicLog> logs = new ArrayList<>();
    private final Map<Integer, RecordReader> scans = new HashMap<>();

    OpenedTopics(ReadableTopics topics) {
        this.topics = topics;
    }

    /**
     * @throws RuntimeException whatever the topics threw, which fails the statement
     */
    ToEngine respond(Request request) {
        return switch (request) {
            case ListTopics() -> new ToEngine.Names(List.copyOf(topics.names()));
            case Unknown(String name) -> {
                topics.onUnknown(name);
                yield new ToEngine.Done();
            }
            case Open(String topic, OptionalLong sinceMs) -> {
                TopicLog log = topics.open(topic, sinceMs);
                logs.add(log);
                yield new ToEngine.Opened(log.records());
            }
            case Newest(int log) -> records(logs.get(log).newest());
            case GetType(int log) ->
                    new ToEngine.Type(Objects.requireNonNullElse(logs.get(log).valueType(), ""));
            case Next(int log, int scan, RecordParts parts) ->
                    records(
                            scans.computeIfAbsent(scan, _ -> logs.get(log).scan(parts).get())
                                    .next());
            case Close(int scan) -> {
                RecordReader reader = scans.remove(scan);
                if (reader != null) {
                    reader.close();
                }
                yield new ToEngine.Done();
            }
        };
    }

    private static ToEngine records(List<ScannedRecord> records) {
        long bytes = records.stream().mapToLong(ScannedRecord::bytes).sum();
        if (bytes > ToEngine.BYTES_MAX) {
            throw new SqlFailure(
                    ("the topic has a record of about %d MB, which is too large for the gateway: run the"
                                    + " statement with taffrail sql")
                            .formatted(bytes >> 20));
        }
        return new ToEngine.Records(records);
    }

    @Override
    public void close() {
        scans.values().forEach(RecordReader::close);
        scans.clear();
    }
}

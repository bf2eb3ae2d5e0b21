package io.taffrail.sql;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Runs statements for tests: in this process, without a spill directory. */
final class EngineOfTests {

    private EngineOfTests() {}

    static SqlEngine open(ReadableTopics topics) {
        return new SqlEngine(topics, new EngineLimits(256 << 20, 2, Path.of("")));
    }

    static List<List<Object>> rows(ReadableTopics topics, String statement) {
        List<List<Object>> rows = new ArrayList<>();
        try (SqlEngine engine = open(topics)) {
            engine.run(statement, into(rows));
        }
        return rows;
    }

    /** Each row as JSON, then each warning. */
    static List<String> lines(ReadableTopics topics, String statement) {
        List<List<Object>> rows = new ArrayList<>();
        try (SqlEngine engine = open(topics)) {
            engine.run(statement, into(rows));
            return Stream.concat(
                            rows.stream().map(JsonMapper.shared()::writeValueAsString),
                            engine.notes().stream())
                    .toList();
        }
    }

    static ResultSink into(List<List<Object>> rows) {
        return new ResultSink() {
            @Override
            public void columns(List<ResultColumn> columns) {}

            @Override
            public boolean row(List<Object> cells) {
                rows.add(cells);
                return true;
            }
        };
    }
}

package io.taffrail.systemtest.metrics;

import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the files in observability/ for tests. */
final class Observability {

    static final Path DIRECTORY = SourceTree.resolve("deploy", "observability");
    static final Path RULES = DIRECTORY.resolve("prometheus").resolve("rules");

    private static final Path DASHBOARDS = DIRECTORY.resolve("grafana").resolve("dashboards");

    private Observability() {}

    /**
     * One query of a panel.
     *
     * @param expression the Prometheus expression, with every variable set to select everything
     */
    record Query(String panel, String expression) {}

    static List<JsonNode> dashboards() {
        try (Stream<Path> files = Files.list(DASHBOARDS)) {
            List<JsonNode> dashboards = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                dashboards.add(JsonMapper.shared().readTree(Files.readString(file)));
            }
            return dashboards;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Query> queries() {
        List<Query> queries = new ArrayList<>();
        for (JsonNode dashboard : dashboards()) {
            for (JsonNode panel : dashboard.get("panels")) {
                String name = dashboard.get("title").asString() + ", " + panel.get("title");
                for (JsonNode target : panel.path("targets")) {
                    queries.add(new Query(name, withAll(target.get("expr").asString())));
                }
            }
        }
        return queries;
    }

    private static String withAll(String expression) {
        return expression.replace("$__rate_interval", "30s").replaceAll("\"\\$[a-z]+\"", "\".*\"");
    }

    /** An alert's expression without its threshold, which a healthy cluster does not reach. */
    static String measured(String alert) {
        return alert.replaceAll("\\s*[<>]=?\\s*[0-9.]+(e\\+[0-9]+)?", "");
    }
}

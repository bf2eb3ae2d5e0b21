package io.taffrail.bench.capacity;

import io.taffrail.bench.LoadOptions;
import io.taffrail.bench.Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/**
 * Runs each load against each server in turn, with the servers on core 0 and this process on core
 * 1, and prints medians as a Markdown table. Each ratio is the first server's value divided by
 * another's.
 */
public final class Capacity {
    /** For each replica: every process of a cluster compiles the same code on the same cores. */
    private static final int WARM_UP_SECONDS_MAX = 60;

    /**
     * A rate has levelled off when it has not exceeded its best by this factor for some seconds.
     */
    private static final double LEVEL = 1.03;

    private static final int LEVEL_SECONDS = 3;

    /** The rate can also stay level for seconds while the compiler takes more than this of each. */
    private static final long IDLE_COMPILER_US = 50_000;

    private final List<Server> servers;
    private final int rounds;
    private final int seconds;
    private final int replicas;
    private final Path disk;
    private final String synced;
    private final boolean isUnsynced;
    private final RequestReplay replay = new RequestReplay();

    /** By measure, then by server. */
    private final Map<String, Map<Server, List<Double>>> values = new LinkedHashMap<>();

    private Capacity(LoadOptions options) {
        servers = Arrays.stream(options.text("servers").split(",")).map(Server::parse).toList();
        rounds = options.count("rounds", 5);
        seconds = options.count("seconds", 2);
        replicas = options.count("replicas", 1);
        synced = options.text("synced", "");
        isUnsynced = Boolean.parseBoolean(options.text("unsynced", "false"));
        disk = Path.of(options.text("disk"));
    }

    public static void main(String[] args)
            throws IOException, InterruptedException, ExecutionException {
        var options =
                new LoadOptions(
                        args,
                        "servers",
                        "loads",
                        "rounds",
                        "seconds",
                        "replicas",
                        "disk",
                        "synced",
                        "unsynced");
        var capacity = new Capacity(options);
        List<CapacityLoad> loads =
                Arrays.stream(options.text("loads").split(",")).map(CapacityLoad::named).toList();
        Server.run("taskset", "-apc", "1", String.valueOf(ProcessHandle.current().pid()));
        capacity.printHeader();
        for (CapacityLoad load : loads) {
            capacity.measure(load);
            capacity.printRows(load);
        }
    }

    private void measure(CapacityLoad load)
            throws IOException, InterruptedException, ExecutionException {
        var topics = new LinkedHashMap<Server, LoadTopic>();
        for (Server server : servers) {
            if (server.name().equals(synced)
                    && (load == CapacityLoad.UNSYNCED || load == CapacityLoad.FETCH)) {
                continue;
            }
            server.pin("0,1");
            var topic = new LoadTopic(load, server, replicas, syncing(server, load), replay);
            topics.put(server, topic);
            warmUp(server, topic);
        }
        for (Server server : servers) {
            server.pin("0");
        }
        for (int round = 0; round < rounds; round++) {
            for (var each : (round % 2 == 0 ? topics : topics.reversed()).entrySet()) {
                round(each.getKey(), each.getValue());
            }
            if (load == CapacityLoad.UNSYNCED) {
                add("one durable write (µs)", servers.getFirst(), DiskFloor.medianUs(disk));
            }
        }
        for (var each : topics.entrySet()) {
            countSystemCalls(each.getKey(), each.getValue());
        }
    }

    private LoadTopic.Syncing syncing(Server server, CapacityLoad load) {
        if (server.name().equals(synced)) {
            return LoadTopic.Syncing.ALWAYS;
        }
        return isUnsynced || load == CapacityLoad.UNSYNCED
                ? LoadTopic.Syncing.NEVER
                : LoadTopic.Syncing.DEFAULT;
    }

    private void warmUp(Server server, LoadTopic topic) throws IOException {
        double best = 0;
        for (int second = 0, level = 0;
                second < WARM_UP_SECONDS_MAX * replicas && level < LEVEL_SECONDS;
                second++) {
            long compiledUs = server.compilerUs();
            double rate = topic.run(replay, 1).perSecond();
            boolean isCompiling = server.compilerUs() - compiledUs > IDLE_COMPILER_US;
            level = rate < best * LEVEL && !isCompiling ? level + 1 : 0;
            best = Math.max(best, rate);
        }
    }

    private void round(Server server, LoadTopic topic) throws IOException, InterruptedException {
        // Flush the previous server's dirty pages, so that they are not written during this
        // measurement.
        Server.run("sync");
        long compiledUs = server.compilerUs();
        Server.Counters before = server.counters();
        RequestReplay.Result result = topic.run(replay, seconds);
        Server.Counters after = server.counters();
        double requests = result.requests();
        add("requests/s", server, result.perSecond());
        add("p50 (µs)", server, result.p50Us());
        add("p99 (µs)", server, result.p99Us());
        add("CPU per request (µs)", server, (after.cpuUs() - before.cpuUs()) / requests);
        add("of which compiling (µs)", server, (server.compilerUs() - compiledUs) / requests);
        add(
                "context switches per request",
                server,
                (after.switches() - before.switches()) / requests);
        add("disk bytes per request", server, (after.diskBytes() - before.diskBytes()) / requests);
    }

    private void countSystemCalls(Server server, LoadTopic topic) throws IOException {
        Process perf;
        try {
            perf = server.countSystemCalls(2);
        } catch (IOException noPerf) {
            return;
        }
        int requests = topic.run(replay, 1).requests();
        String count = new String(perf.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (count.matches("(?s)\\d+,.*")) {
            add(
                    "system calls per request",
                    server,
                    Double.parseDouble(count.split(",", 2)[0]) / requests);
        }
    }

    private void add(String measure, Server server, double value) {
        values.computeIfAbsent(measure, _ -> new LinkedHashMap<>())
                .computeIfAbsent(server, _ -> new ArrayList<>())
                .add(value);
    }

    private void printHeader() {
        List<String> names = servers.stream().map(Server::name).toList();
        System.out.println(
                "| Load | Median | "
                        + String.join(" | ", names)
                        + names.stream()
                                .skip(1)
                                .map(name -> " | Ratio to " + name)
                                .collect(Collectors.joining())
                        + " |\n|---|---|"
                        + "---:|".repeat(2 * names.size() - 1));
    }

    private void printRows(CapacityLoad load) {
        values.forEach((measure, byServer) -> {
            List<Double> medians =
                    servers.stream()
                            .map(each -> median(byServer.getOrDefault(each, List.of())))
                            .toList();
            var row = new StringBuilder("| " + load + " | " + measure);
            medians.forEach(median -> row.append(" | ").append(text(median)));
            medians.stream()
                    .skip(1)
                    .forEach(median -> row.append(" | ").append(text(medians.getFirst() / median)));
            System.out.println(row + " |");
        });
        values.clear();
    }

    private static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return sorted.isEmpty() ? Double.NaN : sorted.get(sorted.size() / 2);
    }

    private static String text(double value) {
        String format = value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : "%.2f";
        return Double.isFinite(value) ? String.format(Locale.ROOT, format, value) : "";
    }
}

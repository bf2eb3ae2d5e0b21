package io.taffrail.bench.producer;

import io.taffrail.bench.Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The totals that {@code bench/producer} reports on request.
 *
 * @param threadNs the CPU time of each kind of thread, over all processes; empty without {@code
 *     --threads}
 * @param volumeBytes written to the modelled volume; 0 without it
 */
record Usage(Map<String, Long> threadNs, long volumeBytes) {
    private static final int SECTORS_WRITTEN = 6;
    private static final int SECTOR_BYTES = 512;
    private static final double REPORTED_MS_MIN = 0.05;

    static Usage of(Server server) throws IOException {
        Map<String, Long> threadNs = new TreeMap<>();
        for (String pid : Boolean.getBoolean("bench.threads") ? server.pids() : List.<String>of()) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", pid, "task"))) {
                threads.forEach(thread -> add(thread, threadNs));
            }
        }
        String volume = System.getProperty("bench.volume");
        return new Usage(
                threadNs,
                volume == null
                        ? 0
                        : SECTOR_BYTES
                                * field(Path.of("/sys/block", volume, "stat"), SECTORS_WRITTEN));
    }

    private static void add(Path thread, Map<String, Long> threadNs) {
        try {
            threadNs.merge(
                    Files.readString(thread.resolve("comm")).strip().replaceAll("-\\d+|-$", ""),
                    field(thread.resolve("schedstat"), 0),
                    Long::sum);
        } catch (IOException ended) {
            // Only idle threads end.
        }
    }

    private static long field(Path file, int index) throws IOException {
        return Long.parseLong(Files.readString(file).strip().split(" +", -1)[index]);
    }

    /** Figures by name, for that many megabytes of values. */
    Map<String, Double> since(Usage before, double megabytes) {
        Map<String, Double> figures = new TreeMap<>();
        threadNs.forEach((name, ns) -> {
            double ms = (ns - before.threadNs.getOrDefault(name, 0L)) / 1e6 / megabytes;
            if (ms >= REPORTED_MS_MIN) {
                figures.put("threads " + name + " (ms/MB)", ms);
            }
        });
        if (volumeBytes > 0) {
            figures.put(
                    "disk bytes per byte", (volumeBytes - before.volumeBytes) / 1e6 / megabytes);
        }
        return figures;
    }
}

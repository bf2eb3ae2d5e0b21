package io.taffrail.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The processes of a node or a cluster, and their Linux counters. */
public record Server(String name, String bootstrap, List<String> pids) {
    private static final long TICK_US = 10_000;

    public record Counters(long cpuUs, long switches, long diskBytes) {}

    /** Parses {@code name=host:port/pid/pid}. */
    public static Server parse(String text) {
        List<String> parts = List.of(text.split("[=/]", -1));
        return new Server(parts.get(0), parts.get(1), parts.subList(2, parts.size()));
    }

    public void pin(String cores) throws IOException, InterruptedException {
        for (String pid : pids) {
            // The command fails if a thread exits while it runs.
            run("taskset", "-apc", cores, pid);
        }
    }

    public static void run(String... command) throws IOException, InterruptedException {
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    public Counters counters() throws IOException {
        long ticks = 0;
        long switches = 0;
        long diskBytes = 0;
        for (String pid : pids) {
            Path process = Path.of("/proc", pid);
            ticks += ticks(Files.readString(process.resolve("stat")));
            diskBytes += sum(process.resolve("io"), "write_bytes:.*");
            try (Stream<Path> threads = Files.list(process.resolve("task"))) {
                for (Path thread : threads.toList()) {
                    switches += sum(thread.resolve("status"), ".*ctxt_switches:.*");
                }
            }
        }
        return new Counters(ticks * TICK_US, switches, diskBytes);
    }

    /** The CPU time of the JIT compilers' current threads. */
    public long compilerUs() throws IOException {
        long ticks = 0;
        for (String pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", pid, "task"))) {
                for (Path thread : threads.toList()) {
                    try {
                        String stat = Files.readString(thread.resolve("stat"));
                        ticks += stat.contains(" CompilerThre) ") ? ticks(stat) : 0;
                    } catch (IOException threadEnded) {
                        // A JVM ends only idle compiler threads.
                    }
                }
            }
        }
        return ticks * TICK_US;
    }

    private static long ticks(String stat) {
        String[] fields = stat.replaceFirst(".*\\) ", "").split(" ", -1);
        return Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
    }

    private static long sum(Path file, String linePattern) throws IOException {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.matches(linePattern))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (NoSuchFileException threadEnded) {
            return 0;
        }
    }

    /** Starts counting system calls with perf, which slows the server down. */
    public Process countSystemCalls(int seconds) throws IOException {
        return new ProcessBuilder(
                        "perf",
                        "stat",
                        "-x,",
                        "-e",
                        "raw_syscalls:sys_enter",
                        "-p",
                        String.join(",", pids),
                        "--",
                        "sleep",
                        String.valueOf(seconds))
                .redirectErrorStream(true)
                .start();
    }
}

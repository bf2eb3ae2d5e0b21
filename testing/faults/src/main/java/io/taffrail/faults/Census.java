package io.taffrail.faults;

import io.taffrail.faults.GrowthChecker.Kind;
import io.taffrail.faults.GrowthChecker.Measure;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Measures the resources of a running node from outside its process. */
final class Census {

    private static final int TIMEOUT_MS = 30_000;
    private static final long JOURNAL_BYTES_MAX = 4 * (64 << 20);

    /** Each of eight files is opened again at its first direct write. One has the last frame. */
    private static final long JOURNAL_DESCRIPTORS_MAX = 2 * 8 + 1;

    /** An open file has one object of each. The journal's are counted as its descriptors. */
    private static final List<String> CLASSES_OF_FILE =
            List.of(
                    "sun.nio.ch.FileChannelImpl",
                    "sun.nio.ch.FileChannelImpl$Closer",
                    "sun.nio.ch.NativeThreadSet");

    private static final Pattern CLASS = Pattern.compile("(?m)^ *\\d+: +(\\d+) +(\\d+) +(\\S+)");

    private final Node node;
    private final Map<Measure, Long> values = new HashMap<>();
    private final Map<String, Long> memoryBytes = new LinkedHashMap<>();

    /**
     * @param keptTopics the prefix of the topics that keep all records, whose files are not counted
     */
    Census(Node node, String keptTopics) throws IOException, InterruptedException {
        this.node = node;
        long pid =
                node.handle()
                        .orElseThrow(() -> new IOException(node.name() + " is not running"))
                        .pid();
        readProcess(Path.of("/proc", Long.toString(pid)));
        countObjects(pid);
        readMetrics();
        countFiles(keptTopics);
        if (node.has("controller")) {
            for (String each : List.of("topics", "partitions", "brokers", "configs")) {
                JsonNode page = FailoverHttpClient.parse(get("/controller/v1/" + each + "?size=1"));
                put(Kind.COUNT, each + " in the metadata", page.required("total").asLong());
            }
        }
        if (node.has("gateway")) {
            for (String each : List.of("consumer-groups", "transactions")) {
                JsonNode list = FailoverHttpClient.parse(get("/v3/clusters/local/" + each));
                put(Kind.COUNT, each, list.required("data").size());
            }
        }
    }

    Map<Measure, Long> values() {
        return values;
    }

    private void readProcess(Path process) throws IOException {
        put(Kind.COUNT, "threads", countEntries(process.resolve("task")));
        countDescriptors(process.resolve("fd"));
        for (String line : Files.readAllLines(process.resolve("status"))) {
            if (line.startsWith("VmRSS:")) {
                memoryBytes.put("resident", Long.parseLong(line.replaceAll("\\D", "")) << 10);
            }
        }
    }

    private void countDescriptors(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path each : entries.toList()) {
                try {
                    String target = Files.readSymbolicLink(each).toString();
                    if (target.startsWith("socket:")) {
                        put(Kind.SOCKETS, "sockets", 1);
                    } else if (target.contains("/journal/")) {
                        put(journalDescriptors(), 1);
                    } else {
                        put(Kind.COUNT, "other descriptors", 1);
                    }
                } catch (NoSuchFileException e) {
                    // The node has closed it meanwhile.
                }
            }
        }
    }

    private Measure journalDescriptors() {
        return new Measure(
                node.name(), Kind.LIMITED_FILES, "journal descriptors", JOURNAL_DESCRIPTORS_MAX);
    }

    private static long countEntries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.count();
        }
    }

    /** The histogram follows a full collection, so it has only live objects. */
    private void countObjects(long pid) throws IOException, InterruptedException {
        String histogram =
                ExternalCommand.run(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-J-XX:+UseSerialGC",
                        Long.toString(pid),
                        "GC.class_histogram");
        Matcher line = CLASS.matcher(histogram);
        while (line.find()) {
            if (line.group(3).contains("jdk.internal.vm.Filler")) {
                // Free space that the collector has not compacted.
                continue;
            }
            put(HeapClasses.measure(node.name(), line.group(3)), Long.parseLong(line.group(1)));
            memoryBytes.merge("live heap", Long.parseLong(line.group(2)), Long::sum);
        }
        if (!memoryBytes.containsKey("live heap")) {
            throw new IOException(node.name() + " returned no class histogram: " + histogram);
        }
        long ofJournal = values.getOrDefault(journalDescriptors(), 0L);
        CLASSES_OF_FILE.forEach(each -> put(HeapClasses.measure(node.name(), each), -ofJournal));
    }

    private void readMetrics() throws IOException {
        List<String> series =
                get("/actuator/prometheus").lines().filter(each -> !each.startsWith("#")).toList();
        put(Kind.COUNT, "metric series", series.size());
        long directBytes = sum(series, "jvm_buffer_memory_used_bytes", "direct");
        put(Kind.BYTES, "direct memory", directBytes);
        memoryBytes.put("committed heap", sum(series, "jvm_memory_committed_bytes", "\"heap\""));
        memoryBytes.put("code", sum(series, "jvm_memory_committed_bytes", "Code"));
        memoryBytes.put("classes", sum(series, "jvm_memory_committed_bytes", "Metaspace"));
        memoryBytes.put("direct", directBytes);
    }

    private static long sum(List<String> series, String name, String label) {
        return series.stream()
                .filter(each -> each.startsWith(name + "{") && each.contains(label))
                .mapToLong(each ->
                        (long) Double.parseDouble(each.substring(each.lastIndexOf(' ') + 1)))
                .sum();
    }

    private void countFiles(String keptTopics) throws IOException {
        var journal =
                new Measure(node.name(), Kind.LIMITED_FILES, "journal bytes", JOURNAL_BYTES_MAX);
        var others = new Measure(node.name(), Kind.BYTES, "file bytes");
        Files.walkFileTree(
                node.data(),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (!node.data().relativize(file).toString().contains(keptTopics)) {
                            put(Kind.COUNT, "files", 1);
                            put(
                                    file.resolveSibling("").endsWith("journal") ? journal : others,
                                    attributes.size());
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    // The node deletes files meanwhile.
                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException failure) {
                        return FileVisitResult.CONTINUE;
                    }
                });
    }

    private String get(String path) throws IOException {
        return node.get(path, TIMEOUT_MS)
                .orElseThrow(() -> new IOException("GET " + path + " failed at " + node.name()));
    }

    private void put(Kind kind, String name, long value) {
        put(new Measure(node.name(), kind, name), value);
    }

    private void put(Measure measure, long value) {
        values.merge(measure, value, Long::sum);
    }

    /** The node's memory, and all measures except the classes. */
    @Override
    public String toString() {
        Map<String, Object> shown = new LinkedHashMap<>();
        memoryBytes.forEach((name, bytes) -> shown.put(name, (bytes >> 20) + " MB"));
        values.keySet().stream()
                .filter(each -> List.of(Kind.COUNT, Kind.SOCKETS, Kind.BYTES).contains(each.kind()))
                .sorted(Comparator.comparing(Measure::name))
                .forEach(each -> shown.put(each.name(), values.get(each)));
        return node.name() + " " + shown;
    }
}

package io.taffrail.sql.process;

import io.taffrail.sql.SqlFailure;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Starts an engine's JVM with this process's Java runtime and only the jars that the engine needs.
 */
final class EngineJvm {

    /** The JVM's exit status when its heap is full. */
    static final int EXIT_OUT_OF_MEMORY = 3;

    private static final String ENGINE = "org/duckdb/DuckDBDriver.class";

    /** One class from each required jar. */
    private static final List<String> CLASSES =
            List.of(
                    "io/taffrail/sql/SqlEngine.class",
                    "tools/jackson/core/JsonParser.class",
                    "tools/jackson/databind/JsonNode.class",
                    "com/fasterxml/jackson/annotation/JsonValue.class",
                    ENGINE);

    /**
     * The heap holds two batches of records and a result, 8 MB each, and copies of them. JVM
     * output, including that of a crash, must not mix with the messages on standard output.
     */
    private static final List<String> OPTIONS =
            List.of(
                    // Allocated up front, so that heap growth never hits the process limit below.
                    "-Xms96m",
                    "-Xmx96m",
                    "-XX:+UseSerialGC",
                    "-XX:+ExitOnOutOfMemoryError",
                    "-XX:+DisplayVMOutputToStderr",
                    "-XX:-CreateCoredumpOnCrash",
                    "-XX:-UsePerfData",
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow");

    /** For the heap, the JVM itself, and the memory that the engine does not account for. */
    private static final long OVERHEAD_BYTES = 256 << 20;

    /**
     * The engine's own limit excludes its working vectors, so two thousand long strings could
     * exhaust the machine's memory. The operating system therefore limits the process.
     */
    private static final List<String> ULIMIT_PREFIX =
            List.of("/bin/sh", "-c", "ulimit -d \"$0\" 2>/dev/null; exec \"$@\"");

    /**
     * The only variables that are passed on. JAVA_TOOL_OPTIONS is meant for this process, and the
     * engine must not see secrets.
     */
    private static final Set<String> VARIABLES =
            Set.of("LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH");

    private EngineJvm() {}

    /**
     * @throws SqlFailure with the reason, if the process cannot be started
     */
    static Process start(long memoryBytes) {
        try {
            String classPath = classPath();
            Path java = java(Path.of(System.getProperty("java.home")));
            EngineTempDirectory directory = EngineTempDirectory.create();
            List<String> words = new ArrayList<>(ULIMIT_PREFIX);
            words.add(Long.toString((memoryBytes + OVERHEAD_BYTES) >> 10));
            words.add(java.toString());
            words.addAll(OPTIONS);
            words.addAll(
                    List.of(
                            "-Djava.io.tmpdir=" + directory.path(),
                            "-cp",
                            classPath,
                            EngineMain.class.getName(),
                            Long.toString(memoryBytes)));
            var command = new ProcessBuilder(words);
            // A JVM that crashes writes its report there, and also prints the cause to standard
            // error.
            command.directory(directory.path().toFile());
            command.environment().keySet().retainAll(VARIABLES);
            try {
                Process process = command.redirectError(Redirect.INHERIT).start();
                process.onExit().thenRun(directory::delete);
                return process;
            } catch (IOException e) {
                directory.delete();
                throw e;
            }
        } catch (IOException e) {
            throw new SqlFailure(
                    "cannot start the SQL engine process (%s): run the statement with taffrail sql"
                            .formatted(e.getMessage()),
                    e);
        }
    }

    static Path java(Path home) throws IOException {
        Path java = home.resolve("bin").resolve("java");
        if (!Files.isExecutable(java)) {
            throw new IOException(java + " is missing");
        }
        return java;
    }

    private static String classPath() throws IOException {
        ClassLoader loader = EngineJvm.class.getClassLoader();
        if (loader.getResource(ENGINE) == null) {
            throw new SqlFailure(
                    "this node does not support SQL, because it is built without DuckDB, like embedded test"
                            + " nodes: run the statement with taffrail sql");
        }
        Set<Path> locations = new LinkedHashSet<>();
        for (String each : CLASSES) {
            // The engine has one jar per CPU architecture, and each contains its classes.
            for (URL found : Collections.list(loader.getResources(each))) {
                locations.add(location(found.toString(), each));
            }
        }
        return locations.stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** The jar or directory that contains the class. */
    static Path location(String url, String name) {
        String jar = "jar:";
        String within = url.startsWith(jar) ? "!/" + name : name;
        int from = url.startsWith(jar) ? jar.length() : 0;
        return Path.of(URI.create(url.substring(from, url.length() - within.length())));
    }
}

package io.taffrail.systemtest.libraries;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/**
 * Runs the programs in {@code src/test/resources/libraries}, which trust the server's certificate.
 * The extension selects the runtime: {@code .sh}, {@code .py}, {@code .java} or {@code .mjs}. A
 * Node.js program can import the dashboard's packages, such as {@code ws} and {@code
 * playwright-core}.
 */
final class ClientPrograms {

    static final Path SOURCES = Path.of("src/test/resources/libraries").toAbsolutePath();

    /** Spring selects its HTTP client by what is on the class path, so programs get only these. */
    private static final Pattern JAVA_LIBRARIES =
            Pattern.compile(
                    "(okhttp-jvm|okio-jvm|kotlin-stdlib|spring-(web|websocket|core|beans|context)|commons-logging|jspecify"
                            + "|micrometer-(observation|commons)|tomcat-embed-(core|websocket)|jackson-(core|databind|annotations))-\\d.*\\.jar");

    private final Path directory;
    private final ServerCertificate certificate;
    private final Map<String, List<String>> commands = new HashMap<>();

    ClientPrograms(Path directory, ServerCertificate certificate) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.certificate = certificate;
        Files.createSymbolicLink(
                directory.resolve("node_modules"), SourceTree.resolve("web-ui/node_modules"));
    }

    /** A program that has been started. Closing kills it and its children. */
    record Running(Process process, Path log) implements AutoCloseable {

        /** Its standard output and error so far. */
        String output() throws IOException {
            return Files.readString(log);
        }

        Program awaitExit(Duration limit) throws IOException, InterruptedException {
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(
                        "the program did not exit in %d s; it printed: %.2000s"
                                .formatted(limit.toSeconds(), output()));
            }
            return new Program(process.exitValue(), output());
        }

        @Override
        public void close() {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    /**
     * @param source a path below {@link #SOURCES}, such as {@code upload/with_requests.py}
     */
    Running start(String source, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(command(source));
        command.addAll(List.of(arguments));
        Path log = Files.createTempFile(directory, "program", ".log");
        var builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(certificate.clientEnvironment());
        builder.environment().put("PYTHONUNBUFFERED", "1");
        builder.environment().put("NO_PROXY", "127.0.0.1");
        return new Running(builder.start(), log);
    }

    /** Runs a program to its end, without input. */
    Program run(Duration limit, String source, String... arguments)
            throws IOException, InterruptedException {
        try (Running running = start(source, arguments)) {
            running.process().getOutputStream().close();
            return running.awaitExit(limit);
        }
    }

    private synchronized List<String> command(String source) throws IOException {
        if (!commands.containsKey(source)) {
            Path file = SOURCES.resolve(source);
            Path home = Files.createTempDirectory(directory, "program");
            commands.put(
                    source,
                    switch (source.substring(source.lastIndexOf('.'))) {
                        case ".sh" -> List.of("bash", file.toString());
                        case ".py" -> List.of(Installed.PYTHON, file.toString());
                        // Node.js looks for packages in the directories above the program.
                        case ".mjs" ->
                                List.of(
                                        "node",
                                        Files.copy(file, home.resolve(file.getFileName()))
                                                .toString());
                        case ".java" -> java(file, home);
                        default -> throw new IllegalArgumentException("no runtime for " + source);
                    });
        }
        return commands.get(source);
    }

    private List<String> java(Path source, Path classes) {
        String libraries =
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(jar -> JAVA_LIBRARIES.matcher(new File(jar).getName()).matches())
                        .collect(joining(File.pathSeparator));
        var errors = new ByteArrayOutputStream();
        String[] options = {"-cp", libraries, "-d", classes.toString(), source.toString()};
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, options);
        assertThat(status).as("%s", errors).isZero();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(certificate.javaOptions());
        command.addAll(List.of("-cp", classes + File.pathSeparator + libraries));
        command.add(source.getFileName().toString().replace(".java", ""));
        return command;
    }
}

package io.taffrail.controller.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.util.FileSystemUtils;

/** PostgreSQL, on loopback, for the tests of one class. It does not run as root. */
public final class PostgresServer implements BeforeAllCallback, AfterAllCallback {

    private static final Path INSTALLED = Path.of("/usr/lib/postgresql");
    private static final String USER = "postgres";

    private final Path directory;
    private final int port;

    public PostgresServer() {
        try {
            directory = Files.createTempDirectory("postgres");
            try (var free = new ServerSocket(0)) {
                port = free.getLocalPort();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        if (isRoot()) {
            run(List.of("chown", USER, directory.toString()));
        }
        Path data = directory.resolve("data");
        asUser("initdb", "-D", data.toString(), "-U", USER, "-A", "trust", "--no-sync");
        start();
    }

    public void start() throws Exception {
        Path data = directory.resolve("data");
        asUser(
                "pg_ctl",
                "-D",
                data.toString(),
                "-l",
                directory.resolve("log").toString(),
                "-w",
                "-o",
                "-h 127.0.0.1 -p %d -k %s -F".formatted(port, directory),
                "start");
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (Files.exists(directory.resolve("data/postmaster.pid"))) {
            stop();
        }
        FileSystemUtils.deleteRecursively(directory);
    }

    public void stop() throws Exception {
        asUser("pg_ctl", "-D", directory.resolve("data").toString(), "-m", "immediate", "stop");
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    public String user() {
        return USER;
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private static void asUser(String program, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        if (isRoot()) {
            command.addAll(List.of("runuser", "-u", USER, "--"));
        }
        command.add(binaries().resolve(program).toString());
        command.addAll(List.of(arguments));
        run(command);
    }

    private static Path binaries() throws IOException {
        String named = System.getenv("POSTGRES_BIN");
        if (named != null) {
            return Path.of(named);
        }
        try (Stream<Path> versions = Files.list(INSTALLED)) {
            return versions.sorted().toList().getLast().resolve("bin");
        }
    }

    private static void run(List<String> command) throws Exception {
        Process process =
                new ProcessBuilder(command)
                        .directory(Path.of("/").toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("%s ends", command).isTrue();
        assertThat(process.exitValue()).as("%s", command).isZero();
    }
}

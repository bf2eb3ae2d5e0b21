package io.taffrail.systemtest;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A Python with a current confluent-kafka and the libraries of its registry client, from
 * conda-forge.
 */
public final class CurrentPython {

    private static final String VERSION = "2.14.0";
    private static final String INSTALL =
            """
            [ -f "$0/installed" ] || {
              micromamba create -y -q -p "$0" --override-channels -c conda-forge "python-confluent-kafka=$1" \
                httpx attrs cachetools authlib certifi protobuf googleapis-common-protos && : >"$0/installed"
            }
            """;

    /** Stands for the executable in a command that is defined before the installation. */
    public static final String NAME = "current-python";

    private CurrentPython() {}

    /** A modifiable copy of the command, with the executable in place of {@link #NAME}. */
    public static List<String> resolve(List<String> command) {
        var resolved = new ArrayList<>(command);
        if (command.getFirst().equals(NAME)) {
            try {
                resolved.set(0, executable());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return resolved;
    }

    /** Installs it if necessary, or skips the test if that fails. */
    private static synchronized String executable() throws IOException {
        Path cache =
                Files.createDirectories(
                        Path.of(
                                System.getenv()
                                        .getOrDefault(
                                                "XDG_CACHE_HOME",
                                                System.getProperty("user.home") + "/.cache"),
                                "taffrail"));
        Path prefix = cache.resolve("registry-python-" + VERSION);
        try (var file =
                        FileChannel.open(
                                cache.resolve("registry-python.lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                var _ = file.lock()) {
            Program install =
                    Program.runWithin(600, "sh", "-c", INSTALL, prefix.toString(), VERSION);
            assumeTrue(
                    install.exitCode() == 0,
                    () ->
                            "Missing program confluent-kafka, which cannot be installed: "
                                    + install.output());
        }
        return prefix.resolve("bin/python").toString();
    }

    /** Runs a script of {@code clients/python}. */
    public static Program run(String script, String... arguments) throws IOException {
        Path path = NodePackages.DIRECTORY.resolveSibling("python").resolve(script);
        return Program.run(
                Stream.concat(Stream.of(executable(), "-I", path.toString()), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}

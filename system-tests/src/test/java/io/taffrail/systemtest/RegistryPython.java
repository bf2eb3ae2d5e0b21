package io.taffrail.systemtest;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/**
 * A Python with a current confluent-kafka and the libraries of its registry client, from
 * conda-forge.
 */
public final class RegistryPython {

    private static final String VERSION = "2.14.0";
    private static final String INSTALL =
            """
            [ -f "$0/installed" ] || {
              micromamba create -y -q -p "$0" --override-channels -c conda-forge "python-confluent-kafka=$1" \
                httpx attrs cachetools authlib certifi protobuf googleapis-common-protos && : >"$0/installed"
            }
            """;

    private RegistryPython() {}

    /** Runs a script of {@code clients/python}, or skips the test if Python cannot be installed. */
    public static Program run(String script, String... arguments) throws IOException {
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
        Path path = NodePackages.DIRECTORY.resolveSibling("python").resolve(script);
        return Program.run(
                Stream.concat(
                                Stream.of(
                                        prefix.resolve("bin/python").toString(),
                                        "-I",
                                        path.toString()),
                                Stream.of(arguments))
                        .toArray(String[]::new));
    }
}

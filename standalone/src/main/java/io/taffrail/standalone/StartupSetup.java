package io.taffrail.standalone;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code taffrail apply} against the node that has just started. The command gets its own
 * process, because it is a client like any other.
 */
record StartupSetup(Path file, Map<String, String> variables) {

    static final String VARIABLE = "TAFFRAIL_APPLY";

    static final String CLIENT_CONFIG = "TAFFRAIL_CONFIG";

    /** An agent in these would open its port a second time. */
    private static final List<String> JAVA_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /**
     * The option's file or else the variable's; null without either.
     *
     * @throws IllegalArgumentException if it cannot be read
     */
    static @Nullable StartupSetup of(@Nullable Path option, Map<String, String> variables) {
        String variable = variables.getOrDefault(VARIABLE, "");
        if (option == null && variable.isBlank()) {
            return null;
        }
        Path file = option == null ? Path.of(variable) : option;
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new IllegalArgumentException(
                    "%s %s is not a file that user %s can read: check its path and permissions"
                            .formatted(
                                    option == null ? VARIABLE : UpCommand.APPLY,
                                    file,
                                    System.getProperty("user.name")));
        }
        return new StartupSetup(file, variables);
    }

    /** On this process's terminal, so that it can prompt. Returns whether it has succeeded. */
    boolean apply(Standalone node) throws IOException, InterruptedException {
        Process command = command(node).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(command::destroy));
        return command.waitFor() == 0;
    }

    ProcessBuilder command(Standalone node) {
        Path secured =
                node.dataDirectories().stream()
                        .map(data -> data.resolve("clients/client.properties"))
                        .filter(Files::isReadable)
                        .findFirst()
                        .orElse(null);
        // Without a file, the command would look for another node's in the working directory.
        String config = variables.getOrDefault(CLIENT_CONFIG, "");
        if (config.isBlank()) {
            config = secured == null ? "/dev/null" : secured.toString();
        }
        // The advertised host may be unreachable from here, but only a certificate from `taffrail
        // secure` is known to name the local one.
        String url =
                secured == null && node.httpUrl().startsWith("https:")
                        ? node.httpUrl()
                        : node.localHttpUrl();
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-Xmx256m",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        "-Dslf4j.internal.verbosity=ERROR",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.taffrail.cli.Taffrail",
                        "apply",
                        "--http=" + url,
                        "--command-config=" + config,
                        "--",
                        file.toString());
        builder.environment().putAll(variables);
        builder.environment().keySet().removeAll(JAVA_VARIABLES);
        return builder;
    }

    @Override
    public String toString() {
        return file.toString();
    }
}

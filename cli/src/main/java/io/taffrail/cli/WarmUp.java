package io.taffrail.cli;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Runs the common commands against the node that the environment names, so that the JVM can store
 * their classes in the startup cache of commands. Only the node's warm-up runs it.
 */
final class WarmUp {

    private static final List<String> COMMANDS =
            List.of(
                    "--version",
                    "topic --help",
                    "topic create commands",
                    "topic list",
                    "topic list --format json",
                    "topic describe commands",
                    "produce commands",
                    "produce commands -k key -H name=value text",
                    "consume commands --from start --exit",
                    "consume commands --from start --exit --format json",
                    "group list",
                    "cluster info");

    private WarmUp() {}

    public static void main(String[] arguments) {
        Taffrail.shortenStart();
        System.setIn(new ByteArrayInputStream("{\"id\":1}\n".getBytes(StandardCharsets.UTF_8)));
        for (String command : COMMANDS) {
            String[] words = command.split(" ", -1);
            if (Taffrail.commandLine(words).execute(words) != 0) {
                throw new IllegalStateException("`taffrail " + command + "` failed");
            }
        }
        System.exit(0);
    }
}

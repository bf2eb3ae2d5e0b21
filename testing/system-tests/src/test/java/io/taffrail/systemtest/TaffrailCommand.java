package io.taffrail.systemtest;

import io.taffrail.cli.Taffrail;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Runs the {@code taffrail} command in this process, which saves a JVM start each time. */
public final class TaffrailCommand {

    private static final String LAUNCHER = "taffrail.launcher";

    private TaffrailCommand() {}

    /**
     * @param words the arguments after {@code taffrail}
     */
    public static Program run(String... words) {
        return runWithInput("", words);
    }

    /** Captures both standard output and standard error. */
    public static Program runWithInput(String input, String... words) {
        // `taffrail cluster` needs the launcher to start nodes.
        System.setProperty(LAUNCHER, SourceTree.LAUNCHER.toString());
        var printed = new ByteArrayOutputStream();
        PrintStream before = System.out;
        InputStream inputBefore = System.in;
        int exitCode;
        try (var out = new PrintStream(printed, true, StandardCharsets.UTF_8)) {
            System.setOut(out);
            System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
            exitCode =
                    Taffrail.commandLine(words)
                            .setErr(new PrintWriter(out, true, StandardCharsets.UTF_8))
                            .execute(words);
        } finally {
            System.setOut(before);
            System.setIn(inputBefore);
            System.clearProperty(LAUNCHER);
        }
        return new Program(exitCode, printed.toString(StandardCharsets.UTF_8));
    }
}

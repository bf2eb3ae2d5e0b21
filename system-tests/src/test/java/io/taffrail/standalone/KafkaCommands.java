package io.taffrail.standalone;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.utils.Exit;

/**
 * Kafka's commands for administration, run one after the other in a process that stays: most of
 * what such a command takes is the start of its process, and the tests run a hundred of them. The
 * process ends with that of the tests.
 */
final class KafkaCommands {

    private static KafkaCommands running;

    private final DataOutputStream requests;
    private final DataInputStream answers;

    private KafkaCommands(Process process) {
        this.requests = new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
        this.answers = new DataInputStream(new BufferedInputStream(process.getInputStream()));
    }

    /** What the command is called by, after the options of a JVM that starts soon. */
    static List<String> java() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-Xshare:auto",
                "-cp",
                System.getProperty("java.class.path"));
    }

    /** Whether the tool keeps nothing between two runs, as those that produce and consume do. */
    static boolean contain(String mainClass) {
        return mainClass.endsWith("Command") || mainClass.endsWith("Shell");
    }

    /** Runs it as from a shell. */
    static synchronized Program run(String mainClass, String... arguments) {
        try {
            if (running == null) {
                List<String> command = new ArrayList<>(java());
                command.add(KafkaCommands.class.getName());
                running =
                        new KafkaCommands(
                                new ProcessBuilder(command)
                                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                                        .start());
            }
            return running.ask(mainClass, arguments);
        } catch (IOException e) {
            running = null;
            throw new UncheckedIOException(mainClass + " " + String.join(" ", arguments), e);
        }
    }

    private Program ask(String mainClass, String... arguments) throws IOException {
        requests.writeUTF(mainClass);
        requests.writeInt(arguments.length);
        for (String argument : arguments) {
            requests.writeUTF(argument);
        }
        requests.flush();
        int exitCode = answers.readInt();
        byte[] printed = answers.readNBytes(answers.readInt());
        return new Program(exitCode, new String(printed, StandardCharsets.UTF_8));
    }

    /** What a tool gets in place of the end of its process. Some catch it, and end once more. */
    private static final class Ended extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** How a tool ended for the first time, and what it had printed by then. */
    private record End(int exitCode, byte[] printed) {}

    /** The process itself. */
    public static void main(String[] none) throws IOException {
        var requests = new DataInputStream(new BufferedInputStream(System.in));
        var answers = new DataOutputStream(new BufferedOutputStream(System.out));
        while (true) {
            String mainClass;
            try {
                mainClass = requests.readUTF();
            } catch (EOFException testsHaveEnded) {
                Runtime.getRuntime().halt(0);
                return;
            }
            var arguments = new String[requests.readInt()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = requests.readUTF();
            }
            var printed = new ByteArrayOutputStream();
            var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
            System.setOut(out);
            System.setErr(out);
            var first = new AtomicReference<End>();
            Exit.setExitProcedure((exitCode, message) -> {
                first.compareAndSet(null, new End(exitCode, printed.toByteArray()));
                throw new Ended();
            });
            int exitCode = exitCodeOf(mainClass, arguments);
            first.compareAndSet(null, new End(exitCode, printed.toByteArray()));
            answers.writeInt(first.get().exitCode());
            answers.writeInt(first.get().printed().length);
            answers.write(first.get().printed());
            answers.flush();
        }
    }

    private static int exitCodeOf(String mainClass, String... arguments) {
        try {
            Class.forName(mainClass)
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments);
            return 0;
        } catch (InvocationTargetException e) {
            e.getCause().printStackTrace();
            return 1;
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(mainClass, e);
        }
    }
}

package io.taffrail.systemtest;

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
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs Kafka's admin tools sequentially in one long-lived process, because JVM startup dominates
 * their time and the tests run about a hundred of them. The process exits with the test process.
 */
final class KafkaCommands {

    private static KafkaCommands running;

    private final DataOutputStream requests;
    private final DataInputStream responses;

    private KafkaCommands(Process process) {
        this.requests = new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
        this.responses = new DataInputStream(new BufferedInputStream(process.getInputStream()));
    }

    /** The command prefix of a JVM with options for fast startup. */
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

    /** Whether the tool keeps no state between runs, unlike those that produce and consume. */
    static boolean contain(String mainClass) {
        return mainClass.endsWith("Command") || mainClass.endsWith("Shell");
    }

    /** Runs the tool as if from a shell. */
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
        int exitCode = responses.readInt();
        byte[] printed = responses.readNBytes(responses.readInt());
        return new Program(exitCode, new String(printed, StandardCharsets.UTF_8));
    }

    /** Thrown in place of the tool's exit. Some tools catch it and exit again. */
    private static final class Ended extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** A tool's first exit status, and its output until then. */
    private record End(int exitCode, byte[] printed) {}

    /** The entry point of the shared process. */
    public static void main(String[] none) throws IOException {
        var requests = new DataInputStream(new BufferedInputStream(System.in));
        var responses = new DataOutputStream(new BufferedOutputStream(System.out));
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
            responses.writeInt(first.get().exitCode());
            responses.writeInt(first.get().printed().length);
            responses.write(first.get().printed());
            responses.flush();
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

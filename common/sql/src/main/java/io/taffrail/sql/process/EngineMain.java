package io.taffrail.sql.process;

import io.taffrail.sql.EngineLimits;
import io.taffrail.sql.SqlEngine;
import io.taffrail.sql.SqlFailure;
import io.taffrail.sql.process.FromEngine.Completed;
import io.taffrail.sql.process.FromEngine.Failed;
import io.taffrail.sql.process.FromEngine.Request;
import io.taffrail.sql.process.ToEngine.Run;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.SynchronousQueue;

/**
 * The main class of an engine process. {@link EngineProcess} starts it, sends it statements, and
 * reads records for it. It exits as soon as its parent process is gone, even during a statement.
 */
public final class EngineMain {

    private static final int EXIT_BROKEN = 70;

    /** The engine parses nested statements recursively. */
    private static final long STACK_BYTES = 16 << 20;

    private final EngineTempDirectory directory =
            new EngineTempDirectory(Path.of(System.getProperty("java.io.tmpdir")));
    private final EngineLimits limits;
    private final WireWriter out;

    /** Passes responses from the thread that reads the input to the statement's thread. */
    private final SynchronousQueue<ToEngine> responses = new SynchronousQueue<>();

    private EngineMain(EngineLimits limits, WireWriter out) {
        this.limits = limits;
        this.out = out;
    }

    /**
     * @param arguments the engine's memory limit in bytes
     */
    public static void main(String[] arguments) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            System.getLogger("taffrail.sql").log(Level.ERROR, "the SQL engine failed", failure);
            Runtime.getRuntime().halt(EXIT_BROKEN);
        });
        var out = new WireWriter(new FileOutputStream(FileDescriptor.out));
        // Output from libraries must not mix with the messages.
        System.setOut(System.err);
        raiseOomScore();
        // One thread and no spilling, because the disk may be a broker's.
        var limits = new EngineLimits(Long.parseLong(arguments[0]), 1, Path.of(""));
        new EngineMain(limits, out)
                .serve(new WireReader(new FileInputStream(FileDescriptor.in), ToEngine.BYTES_MAX));
    }

    /** The OOM killer would otherwise pick the largest process, which may be a broker. */
    private static void raiseOomScore() {
        try {
            Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000");
        } catch (IOException e) {
            // The operating system's default then applies.
            return;
        }
    }

    private void serve(WireReader in) throws IOException, InterruptedException {
        try {
            while (true) {
                ToEngine message = ToEngine.read(in);
                if (message instanceof Run(String sql)) {
                    Thread.ofPlatform()
                            .name("statement")
                            .stackSize(STACK_BYTES)
                            .start(() -> send(outcome(sql)));
                } else {
                    responses.put(message);
                }
            }
        } catch (EOFException e) {
            // A statement may still be running.
            directory.delete();
            Runtime.getRuntime().halt(0);
        }
    }

    private FromEngine outcome(String sql) {
        try (var engine = new SqlEngine(new RemoteTopics(this::request), limits)) {
            // The engine has extracted its 70 MB library there, and has loaded it by now.
            directory.clear();
            var rows = new JsonRows();
            engine.run(sql, rows);
            return new Completed(rows.result(engine.notes()));
        } catch (SqlFailure | RemoteTopics.RejectedException e) {
            return new Failed(String.valueOf(e.getMessage()));
        }
    }

    private synchronized ToEngine request(Request request) {
        send(request);
        try {
            return responses.take();
        } catch (InterruptedException e) {
            throw new IllegalStateException("unexpected interrupt of a statement", e);
        }
    }

    private void send(FromEngine message) {
        try {
            message.write(out);
        } catch (IOException e) {
            // The parent process is gone.
            Runtime.getRuntime().halt(0);
        }
    }
}

package io.taffrail.kernel.runtime;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of a node that has the JVM to itself. It exits as soon as the node runs out of memory
 * or loses an essential thread, so that its supervisor restarts it: a node that serves some
 * requests and leaves others waiting is worse than a stopped node. A node that is embedded in
 * another program never exits the process.
 */
public final class OwnProcess {

    /** The exit status after a bug or the death of an essential thread. */
    public static final int EXIT_BROKEN = 70;

    /** The status that the JVM uses with {@code -XX:+ExitOnOutOfMemoryError}. */
    public static final int EXIT_OUT_OF_MEMORY = 3;

    private static final long CHECK_INTERVAL_MS = 250;
    private static final int FRAMES_MAX = 30;

    private static final Logger LOG = LoggerFactory.getLogger(OwnProcess.class);
    private static final ThreadWatch THREADS = new ThreadWatch();
    private static final CountDownLatch STOPPING = new CountDownLatch(1);

    /** Built in advance, because there may be no memory left when a message is needed. */
    private static volatile @Nullable Map<ExhaustedMemory, byte[]> outOfMemoryMessages;

    private OwnProcess() {}

    /** Declares that this process runs only a node, and starts monitoring it. */
    public static synchronized void claim() {
        if (isClaimed()) {
            return;
        }
        long heapBytes = Runtime.getRuntime().maxMemory();
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
        var messages = new EnumMap<ExhaustedMemory, byte[]>(ExhaustedMemory.class);
        for (ExhaustedMemory memory : ExhaustedMemory.values()) {
            messages.put(memory, exitMessage(memory.describe(heapBytes, options)));
        }
        outOfMemoryMessages = messages;
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            exitIfOutOfMemory(failure);
            LOG.error("uncaught exception in thread {}", thread.getName(), failure);
        });
        Thread.ofPlatform().name("process-watch").daemon().start(OwnProcess::monitorThreads);
    }

    public static boolean isClaimed() {
        return outOfMemoryMessages != null;
    }

    /** Records that a shutdown was requested, so essential threads may exit. */
    public static void markStopping() {
        STOPPING.countDown();
    }

    public static boolean isStopping() {
        return STOPPING.getCount() == 0;
    }

    /**
     * Exits the process if the thread dies.
     *
     * @param isStopRequested becomes true before an orderly exit of the thread
     */
    public static void requireThread(Thread thread, BooleanSupplier isStopRequested) {
        requireThread(
                thread.getName(),
                () -> thread.getState() == Thread.State.TERMINATED,
                isStopRequested);
    }

    /**
     * Exits the process if a thread that other code creates dies.
     *
     * @param isDead also true if the thread is alive but no longer does its work
     */
    public static void requireThread(
            String name, BooleanSupplier isDead, BooleanSupplier isStopRequested) {
        if (isClaimed()) {
            THREADS.add(name, isDead, isStopRequested);
        }
    }

    /**
     * Call this for every throwable that is caught and not rethrown. An {@code OutOfMemoryError}
     * can occur in any code, and leaves that code's work incomplete.
     */
    public static void exitIfOutOfMemory(@Nullable Throwable failure) {
        Map<ExhaustedMemory, byte[]> messages = outOfMemoryMessages;
        OutOfMemoryError error = messages == null ? null : ExhaustedMemory.errorIn(failure);
        if (messages == null || error == null) {
            return;
        }
        ExhaustedMemory memory = ExhaustedMemory.of(error);
        write(messages.get(memory));
        try {
            write(stackTrace(error).getBytes(StandardCharsets.UTF_8));
        } catch (OutOfMemoryError again) {
            // The main message has already been written.
        }
        Runtime.getRuntime().halt(EXIT_OUT_OF_MEMORY);
    }

    /** Exits the process for a reason that an operator must fix. */
    public static void exit(String reason) {
        if (isClaimed()) {
            write(exitMessage(reason));
            Runtime.getRuntime().halt(1);
        }
    }

    /** Exits the process after a bug that has already been logged. */
    public static void exitAfterBug() {
        if (isClaimed()) {
            Runtime.getRuntime().halt(EXIT_BROKEN);
        }
    }

    private static void monitorThreads() {
        try {
            while (!STOPPING.await(CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                String lost = THREADS.findDead();
                if (lost != null && !isStopping()) {
                    write(exitMessage("its essential thread %s died".formatted(lost)));
                    Runtime.getRuntime().halt(EXIT_BROKEN);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static byte[] exitMessage(String reason) {
        return ("taffrail: this node is shutting down: " + reason + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String stackTrace(OutOfMemoryError error) {
        var text = new StringBuilder();
        text.append("  ").append(error).append(" in ").append(Thread.currentThread()).append('\n');
        StackTraceElement[] frames = error.getStackTrace();
        for (int i = 0; i < Math.min(frames.length, FRAMES_MAX); i++) {
            text.append("    at ").append(frames[i]).append('\n');
        }
        return text.toString();
    }

    /** Bypasses everything that could hold a lock or allocate a buffer. */
    private static void write(byte @Nullable [] line) {
        if (line != null) {
            try {
                // Not closed, because that would close standard error for the whole process.
                new FileOutputStream(FileDescriptor.err).write(line);
            } catch (IOException e) {
                // The message cannot be written anywhere else.
            }
        }
    }
}

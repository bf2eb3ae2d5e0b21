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
 * The process of a node that was started for nothing else. It ends as soon as the node lacks memory
 * or a thread that it cannot serve without: its supervisor starts it again, and a node that answers
 * some and leaves others waiting is worse than none. A node within another program does not own its
 * process, and never ends it.
 */
public final class OwnProcess {

    /** A bug, or a thread that is gone. */
    public static final int EXIT_BROKEN = 70;

    /** As the JVM itself ends when it is told to by {@code -XX:+ExitOnOutOfMemoryError}. */
    public static final int EXIT_OUT_OF_MEMORY = 3;

    private static final long LOOK_MS = 250;
    private static final int FRAMES_MAX = 30;

    private static final Logger LOG = LoggerFactory.getLogger(OwnProcess.class);
    private static final ThreadWatch THREADS = new ThreadWatch();
    private static final CountDownLatch STOPPING = new CountDownLatch(1);

    /** Written beforehand, since there may be no memory for it when it is needed. */
    private static volatile @Nullable Map<UsedUpMemory, byte[]> lastWords;

    private OwnProcess() {}

    /** Says that this process is there for a node alone; from now on it is watched. */
    public static synchronized void take() {
        if (isTaken()) {
            return;
        }
        long heapBytes = Runtime.getRuntime().maxMemory();
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
        var words = new EnumMap<UsedUpMemory, byte[]>(UsedUpMemory.class);
        for (UsedUpMemory memory : UsedUpMemory.values()) {
            words.put(memory, lastLine(memory.describe(heapBytes, options)));
        }
        lastWords = words;
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            endIfOutOfMemory(failure);
            LOG.error("uncaught exception in thread {}", thread.getName(), failure);
        });
        Thread.ofPlatform().name("process-watch").daemon().start(OwnProcess::look);
    }

    public static boolean isTaken() {
        return lastWords != null;
    }

    /** The node was told to stop: its threads may end. */
    public static void stops() {
        STOPPING.countDown();
    }

    public static boolean isStopping() {
        return STOPPING.getCount() == 0;
    }

    /**
     * Has the process end when the thread does.
     *
     * @param isToldToEnd true before the thread ends in order
     */
    public static void needs(Thread thread, BooleanSupplier isToldToEnd) {
        needs(thread.getName(), () -> thread.getState() == Thread.State.TERMINATED, isToldToEnd);
    }

    /**
     * The same for a thread that other code creates.
     *
     * @param isGone also while the thread is still there and does no more of what it is for
     */
    public static void needs(String name, BooleanSupplier isGone, BooleanSupplier isToldToEnd) {
        if (isTaken()) {
            THREADS.add(name, isGone, isToldToEnd);
        }
    }

    /**
     * To be called with whatever was caught and is not thrown on. An error of used up memory
     * strikes any code that runs just then, and leaves half done what it was at.
     */
    public static void endIfOutOfMemory(@Nullable Throwable failure) {
        Map<UsedUpMemory, byte[]> words = lastWords;
        OutOfMemoryError error = words == null ? null : UsedUpMemory.errorIn(failure);
        if (words == null || error == null) {
            return;
        }
        UsedUpMemory memory = UsedUpMemory.by(error);
        write(words.get(memory));
        try {
            write(where(error).getBytes(StandardCharsets.UTF_8));
        } catch (OutOfMemoryError again) {
            // What had to be said is said.
        }
        Runtime.getRuntime().halt(EXIT_OUT_OF_MEMORY);
    }

    /** Ends the process for a reason that an operator must deal with. */
    public static void end(String why) {
        if (isTaken()) {
            write(lastLine(why));
            Runtime.getRuntime().halt(1);
        }
    }

    /** Ends the process after a bug that was told of already. */
    public static void endBroken() {
        if (isTaken()) {
            Runtime.getRuntime().halt(EXIT_BROKEN);
        }
    }

    private static void look() {
        try {
            while (!STOPPING.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
                String lost = THREADS.findLost();
                if (lost != null && !isStopping()) {
                    write(lastLine("its essential thread %s died".formatted(lost)));
                    Runtime.getRuntime().halt(EXIT_BROKEN);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static byte[] lastLine(String why) {
        return ("taffrail: this node is shutting down: " + why + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String where(OutOfMemoryError error) {
        var text = new StringBuilder();
        text.append("  ").append(error).append(" in ").append(Thread.currentThread()).append('\n');
        StackTraceElement[] frames = error.getStackTrace();
        for (int i = 0; i < Math.min(frames.length, FRAMES_MAX); i++) {
            text.append("    at ").append(frames[i]).append('\n');
        }
        return text.toString();
    }

    /** Past everything that could hold a lock or want a buffer. */
    private static void write(byte @Nullable [] line) {
        if (line != null) {
            try {
                // Not to be closed, which would close the output for all.
                new FileOutputStream(FileDescriptor.err).write(line);
            } catch (IOException e) {
                // The message cannot be written anywhere else.
            }
        }
    }
}

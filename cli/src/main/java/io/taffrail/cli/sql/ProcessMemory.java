package io.taffrail.cli.sql;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * Has the system limit the memory of this process. The engine's own limit leaves out the texts that
 * it computes with, and a few thousand long ones would take all that the machine has.
 */
public final class ProcessMemory {

    /** The resource in Linux: memory that a process writes and shares with no other. */
    private static final int RLIMIT_DATA = 2;

    /** Stacks, classes and compiled code are reserved, and hardly used. */
    private static final long RESERVED_BYTES = 512L << 20;

    private static volatile boolean isOwn;

    private ProcessMemory() {}

    /** Says that this process is there for one command alone. Only then it is limited. */
    public static void own() {
        isOwn = true;
    }

    /**
     * @param usedBytes what the process should use at most
     */
    public static void limit(long usedBytes) {
        if (!isOwn) {
            return;
        }
        Linker linker = Linker.nativeLinker();
        MemorySegment function = linker.defaultLookup().find("setrlimit").orElse(null);
        if (function == null) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            long bytes = usedBytes + RESERVED_BYTES;
            MemorySegment limits = arena.allocateFrom(ValueLayout.JAVA_LONG, bytes, bytes);
            var setLimit =
                    linker.downcallHandle(
                            function,
                            FunctionDescriptor.of(
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.ADDRESS));
            // It fails where a lower limit is set already, which then holds.
            int _ = (int) setLimit.invokeExact(RLIMIT_DATA, limits);
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot set the memory limit of this process.", e);
        }
    }
}

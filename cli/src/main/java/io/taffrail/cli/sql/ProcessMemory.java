package io.taffrail.cli.sql;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * Sets an operating system limit on the memory of this process. The engine's own limit excludes the
 * strings that it computes with, and a few thousand long ones could exhaust the machine's memory.
 */
public final class ProcessMemory {

    /** The Linux resource limit for private, writable memory. */
    private static final int RLIMIT_DATA = 2;

    /** Stacks, classes and compiled code reserve memory that is mostly unused. */
    private static final long RESERVED_BYTES = 512L << 20;

    private static volatile boolean isDedicated;

    private ProcessMemory() {}

    /** Declares that this process runs only one command. Otherwise no limit is set. */
    public static void markAsDedicated() {
        isDedicated = true;
    }

    /**
     * @param usedBytes the maximum memory that the process should use
     */
    public static void limit(long usedBytes) {
        if (!isDedicated) {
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
            // This fails if a lower limit is already set, which then applies.
            int _ = (int) setLimit.invokeExact(RLIMIT_DATA, limits);
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot set the memory limit of this process.", e);
        }
    }
}

package io.taffrail.sql;

import java.nio.file.Path;

/**
 * A statement's resource limits.
 *
 * @param memoryBytes the engine's memory limit, excluding the records that are being read
 * @param threads the number of threads that read and compute, if the memory suffices
 * @param spill the directory for data that does not fit into memory; with an empty path the
 *     statement fails instead
 */
public record EngineLimits(long memoryBytes, int threads, Path spill) {

    /** With less, DuckDB can run out of memory instead of spilling. */
    private static final long BYTES_PER_THREAD = 128 << 20;

    public EngineLimits {
        threads = Math.clamp(memoryBytes / BYTES_PER_THREAD, 1, threads);
    }
}

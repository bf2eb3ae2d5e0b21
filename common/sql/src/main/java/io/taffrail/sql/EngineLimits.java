package io.taffrail.sql;

import java.nio.file.Path;

/**
 * A statement's resource limits.
 *
 * @param memoryBytes the engine's memory limit, excluding the records that are being read
 * @param threads the number of threads that read and compute
 * @param spill the directory for data that does not fit into memory; with an empty path the
 *     statement fails instead
 */
public record EngineLimits(long memoryBytes, int threads, Path spill) {}

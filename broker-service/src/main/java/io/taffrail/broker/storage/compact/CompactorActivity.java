package io.taffrail.broker.storage.compact;

/**
 * The statistics of a broker's compactor since startup.
 *
 * @param threads the configured number of threads
 * @param deadThreads the threads that died of an error
 * @param runs completed compactions
 * @param failures failed compactions
 * @param bytesRead log bytes read
 * @param bytesWritten log bytes written
 * @param recordsRead records read in the rewritten parts
 * @param recordsKept how many of those were retained
 * @param lastRunMs the duration of the last compaction; -1 before the first
 * @param longestRunMs the duration of the longest compaction; -1 before the first
 * @param keyMapUtilization the key map's utilization in the last compaction, from 0 to 1
 */
public record CompactorActivity(
        int threads,
        int deadThreads,
        long runs,
        long failures,
        long bytesRead,
        long bytesWritten,
        long recordsRead,
        long recordsKept,
        long lastRunMs,
        long longestRunMs,
        double keyMapUtilization) {}

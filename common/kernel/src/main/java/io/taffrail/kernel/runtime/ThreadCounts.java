package io.taffrail.kernel.runtime;

/** Default thread counts for a machine's cores and heap. */
public record ThreadCounts(int cores, long heapBytes) {
    public static final ThreadCounts OF_PROCESS =
            new ThreadCounts(
                    Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory());

    private static final int SMALL_HEAP_THREADS = 4;
    private static final int THREADS_MAX = 16;

    /** Each thread may decompress or convert a large batch at the same time. */
    private static final long HEAP_BYTES_PER_THREAD = 500_000_000;

    /** Half of the cores, because connections and the disk have threads too. */
    public int partitionLoops() {
        return Math.clamp(cores / 2, 1, limit());
    }

    /** Several even on a small machine, so that one expensive request does not delay all others. */
    public int networkThreads() {
        return Math.clamp(cores / 2, Math.min(cores, SMALL_HEAP_THREADS), limit());
    }

    /** Whether a larger heap would give it more threads. */
    public boolean isLimitedByHeap() {
        return partitionLoops() < unlimited().partitionLoops();
    }

    /** The heap that allows all threads, in units of the JVM's {@code g}. */
    public int wantedHeapGigabytes() {
        return (int)
                Math.ceilDiv(unlimited().partitionLoops() * HEAP_BYTES_PER_THREAD, 1_000_000_000);
    }

    private ThreadCounts unlimited() {
        return new ThreadCounts(cores, Long.MAX_VALUE);
    }

    private int limit() {
        return Math.clamp(heapBytes / HEAP_BYTES_PER_THREAD, SMALL_HEAP_THREADS, THREADS_MAX);
    }
}

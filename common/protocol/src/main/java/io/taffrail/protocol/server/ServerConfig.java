package io.taffrail.protocol.server;

import com.sun.management.UnixOperatingSystemMXBean;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.runtime.ThreadCounts;
import java.lang.management.ManagementFactory;

/**
 * A listener's address and limits.
 *
 * @param host the address to listen on
 * @param port the port; 0 picks a free one
 * @param ioThreads the number of event loops
 * @param requestBytesMax the maximum frame size of a Produce request (socket.request.max.bytes)
 * @param controlRequestBytesMax the maximum frame size of any other request. It is decoded onto the
 *     heap, so the limit is lower with a small heap
 * @param connectionBytesMax the size of in-flight requests at which a connection is no longer read
 * @param connectionRequestsMax the number of in-flight requests at which a connection is no longer
 *     read
 * @param memory the pools that requests and responses reserve from
 * @param connectionsMax the number of open connections at which only nodes can still connect
 * @param idleMsMax a connection without traffic for this long is closed
 */
public record ServerConfig(
        String host,
        int port,
        int ioThreads,
        int requestBytesMax,
        int controlRequestBytesMax,
        int connectionBytesMax,
        int connectionRequestsMax,
        NodeMemory memory,
        int connectionsMax,
        long idleMsMax) {

    /** Kafka's default of socket.request.max.bytes. */
    private static final int REQUEST_BYTES_MAX = 100 * 1024 * 1024;

    /** A request is in memory at least twice while it is handled. */
    private static final int HEAP_SHARE = 8;

    /** An idle connection uses a tenth of this. */
    private static final int CONNECTION_HEAP_BYTES = 24 * 1024;

    /**
     * The other file descriptors are for logs: a broker that cannot open a log file treats its disk
     * as failed.
     */
    private static final int FILES_SHARE = 2;

    /**
     * The maximum number of connections of a listener, derived from the heap size and the open file
     * limit.
     */
    public static int defaultConnectionsMax() {
        long inFiles =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount() / FILES_SHARE
                        : Integer.MAX_VALUE;
        long inHeap = Runtime.getRuntime().maxMemory() / CONNECTION_HEAP_BYTES;
        return (int) Math.clamp(Math.min(inHeap, inFiles), 100, Integer.MAX_VALUE);
    }

    public static ServerConfig on(String host, int port) {
        return new ServerConfig(
                host,
                port,
                ThreadCounts.OF_PROCESS.networkThreads(),
                REQUEST_BYTES_MAX,
                (int) Math.min(REQUEST_BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE),
                8 * 1024 * 1024,
                256,
                NodeMemory.OF_PROCESS,
                defaultConnectionsMax(),
                600_000);
    }
}

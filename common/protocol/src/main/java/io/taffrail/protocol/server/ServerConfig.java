package io.taffrail.protocol.server;

import com.sun.management.UnixOperatingSystemMXBean;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.runtime.ThreadCounts;
import java.lang.management.ManagementFactory;

/**
 * The bounds of a listener.
 *
 * @param host the address to listen on
 * @param port the port; 0 takes a free one
 * @param ioThreads event loops
 * @param requestBytesMax largest frame of a Produce request (socket.request.max.bytes)
 * @param controlRequestBytesMax largest frame of any other request. It is unpacked onto the heap,
 *     so it is smaller where that is small
 * @param connectionBytesMax bytes of unanswered requests at which a connection is no longer read
 * @param connectionRequestsMax unanswered requests at which a connection is no longer read
 * @param memory the pools that requests and responses reserve from
 * @param connectionsMax open connections at which only nodes can still connect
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

    /** A request is there twice or more while it is answered. */
    private static final int HEAP_SHARE = 8;

    /** An idle connection takes a tenth of it. */
    private static final int CONNECTION_HEAP_BYTES = 24 * 1024;

    /** The others are for logs: a broker that cannot open one takes its disk for broken. */
    private static final int FILES_SHARE = 2;

    /**
     * How many connections a listener takes: as many as the heap and the files that the process may
     * open have room for.
     */
    public static int roomForConnections() {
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
                roomForConnections(),
                600_000);
    }
}

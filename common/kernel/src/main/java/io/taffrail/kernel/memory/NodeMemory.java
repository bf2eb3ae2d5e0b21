package io.taffrail.kernel.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The memory budget of a node, shared by all roles of its process. Each use has its own pool, so
 * that no kind of traffic waits for memory held by traffic that waits for it.
 */
public final class NodeMemory {

    public static final NodeMemory OF_PROCESS =
            new NodeMemory(Runtime.getRuntime().maxMemory(), directBytesOfProcess());

    private static final int SMALL_BYTES = 64 << 10;

    /** Above the default request size of Kafka's producers. */
    private static final int MEDIUM_BYTES = 2 << 20;

    /** A pool is the smaller of its fractions of the heap and of direct memory; 0 means unused. */
    public enum Use {
        PRODUCE_SMALL(0, 32),
        PRODUCE_MEDIUM(0, 10),
        PRODUCE_LARGE(0, 8),
        OTHER_REQUESTS(0, 32),
        PARTIAL_REQUESTS(0, 8),
        DECODED_REQUESTS(10, 0),
        RESPONSES(4, 8),
        SOCKET_BUFFERS(0, 32),
        ENCRYPTED_RECORDS(0, 32),
        INTERNAL_WRITES(0, 16),
        INTERNAL_REQUESTS(0, 32),
        INTERNAL_DECODED(16, 0),
        INTERNAL_RESPONSES(0, 32),
        REPLICATION(10, 0),
        ARRIVING_RECORDS(8, 0),
        FETCH_SESSIONS(10, 0),
        PRODUCER_STATE(8, 0),
        QUEUE_STATE(10, 0),
        COORDINATOR_STATE(5, 0),
        REMOTE_RECORDS(8, 0),
        REMOTE_INDEXES(32, 0),
        UPLOADS(16, 0),
        LOG_TAILS(0, 16),
        SMALL_LOG_TAILS(0, 16);

        private final int heapDivisor;
        private final int directDivisor;

        Use(int heapDivisor, int directDivisor) {
            this.heapDivisor = heapDivisor;
            this.directDivisor = directDivisor;
        }

        /** The name in metrics and messages. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final long heapBytes;
    private final Map<Use, SharedPool> pools = new EnumMap<>(Use.class);
    private final Map<Use, SharedPool> slowShares = new EnumMap<>(Use.class);

    public NodeMemory(long heapBytes, long directBytes) {
        this.heapBytes = heapBytes;
        for (Use use : Use.values()) {
            long ofHeap = use.heapDivisor == 0 ? Long.MAX_VALUE : heapBytes / use.heapDivisor;
            long ofDirect =
                    use.directDivisor == 0 ? Long.MAX_VALUE : directBytes / use.directDivisor;
            pools.put(use, new SharedPool(Math.min(ofHeap, ofDirect)));
            slowShares.put(use, new SharedPool(Math.min(ofHeap, ofDirect) / 2));
        }
    }

    private static long directBytesOfProcess() {
        var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        long set =
                options == null
                        ? 0
                        : Long.parseLong(options.getVMOption("MaxDirectMemorySize").getValue());
        return set > 0 ? set : Runtime.getRuntime().maxMemory();
    }

    public long heapBytes() {
        return heapBytes;
    }

    public SharedPool pool(Use use) {
        return Objects.requireNonNull(pools.get(use));
    }

    /** Limits how much of a pool slowly arriving requests may reserve. It adds no memory. */
    public SharedPool slowShare(Use use) {
        return Objects.requireNonNull(slowShares.get(use));
    }

    /** Requests of different sizes have separate pools, so that small ones never wait for large. */
    public static Use ofProduce(int requestBytes) {
        if (requestBytes <= SMALL_BYTES) {
            return Use.PRODUCE_SMALL;
        }
        return requestBytes <= MEDIUM_BYTES ? Use.PRODUCE_MEDIUM : Use.PRODUCE_LARGE;
    }
}

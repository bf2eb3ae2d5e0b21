package io.taffrail.bench.capacity;

import java.util.Arrays;
import java.util.Locale;

/**
 * The request pattern of a measurement. Each connection sends its next request when it receives a
 * response.
 */
enum CapacityLoad {
    SERIAL(1, 1, 1, 1, 200),
    /**
     * The serial load on a topic that is not synced. Its latency plus one durable write is the
     * lower limit for a request.
     */
    UNSYNCED(1, 1, 1, 1, 200),
    SMALL(64, 1, 12, 1, 200),
    WIDE(256, 1, 1000, 1, 200),
    SINGLE(1, 5, 1, 16, 1000),
    BULK(16, 5, 12, 150, 100),
    /** {@link #SMALL} with a producer id for each connection. */
    IDEMPOTENT(64, 1, 12, 1, 200),
    /** Reads one batch per request, at a random offset. */
    FETCH(16, 1, 12, 150, 100);

    final int connections;
    final int inFlight;
    final int partitions;
    final int records;
    final int recordBytes;

    CapacityLoad(int connections, int inFlight, int partitions, int records, int recordBytes) {
        this.connections = connections;
        this.inFlight = inFlight;
        this.partitions = partitions;
        this.records = records;
        this.recordBytes = recordBytes;
    }

    static CapacityLoad named(String name) {
        return Arrays.stream(values())
                .filter(load -> load.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "unknown load %s: use one of %s"
                                        .formatted(name, Arrays.toString(values()))));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

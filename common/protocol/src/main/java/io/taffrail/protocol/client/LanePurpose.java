package io.taffrail.protocol.client;

import java.util.stream.IntStream;

/** The kinds of requests that do not share a connection. See {@link Lane}. */
public enum LanePurpose {
    /** Requests that name no lane. */
    GENERAL,

    // Any node to the active controller.

    /** Registration, metadata refreshes, ISR changes and other short requests of the node. */
    CONTROL,

    /** The long poll of the metadata log. */
    METADATA,

    /**
     * The controller fences the node when this connection closes, so no other request may time out
     * on it.
     */
    HEARTBEAT,

    /** Slow queries, and voter changes, which wait for an election. */
    SLOW_CONTROL,

    /** The requests of users, which must not delay ISR changes. */
    USER,

    /** Requests of users with thousands of changes. */
    LARGE_USER,

    // A broker to other brokers and to gateways.

    /** A follower's long polls; one lane for each partition loop. */
    REPLICATION,

    /** The same for the partitions in which the follower is behind. */
    CATCH_UP,

    /** Single reads from another replica, for repairs and schemas. */
    PEER_READ,

    /** The end offset of the schema registry's topic. */
    SCHEMA_LOG,

    /** Changes of a queue's state. */
    QUEUE_STATE,

    /** Dead letters, which must not delay state changes. */
    DEAD_LETTER,
    /** The positions and dead letters of the groups for which retention waits. */
    RETENTION,

    /**
     * Checks that a partition is in a transaction, which may wait for the previous transaction to
     * end. Gateways send them too.
     */
    VERIFICATION(4),

    // A gateway to brokers.

    /** Writes. A partition always uses the same lane, which keeps their order. */
    PRODUCE(4),

    /** A broker rejects an acks=0 request by closing the connection, which must not fail others. */
    ONE_WAY_PRODUCE,

    /** Writes in transactions, which wait for their verification. */
    TRANSACTIONAL_PRODUCE(8),

    /** Small fetches, offsets, producer state and record deletions. */
    READ,

    /** Large fetches that do not wait. */
    LARGE_READ(4),

    /** Fetches and lookups by time that wait for the broker's disk. */
    DISK_READ(4),

    /** Fetches that wait for records; one lane for each isolation level. */
    LONG_POLL(2),

    /** Queue requests that do not wait for records. A loading queue delays only its own lane. */
    QUEUE(8),

    /** Requests that wait for the records of a queue; one lane for each. */
    QUEUE_WATCH,

    /** The periodic queries of the dashboard. */
    STATISTICS,

    /** Tracing a record sends many queries a second, and measures their timing. */
    PARTITION_STATUS,

    /** Listing or removing large logs must not delay the statistics. */
    LOG_DIRECTORIES,

    /** Whether brokers still list this gateway. A delay would look like isolation. */
    ISOLATION_CHECK,

    /** Transaction markers, also to gateways; one lane for each request in flight. */
    MARKERS,

    // A gateway to gateways.

    /** Group and queue membership, commits, and the descriptions of groups and transactions. */
    COORDINATOR,

    /**
     * Requests that begin, extend, end or abort a transaction. They may wait for its markers, and
     * must not delay a group's heartbeats.
     */
    TRANSACTION(8),

    /** Forwarded writes with an idempotency key. */
    KEYED_WRITE(16);

    /** Never modified. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Lane[] lanes;

    LanePurpose() {
        this(1);
    }

    /**
     * @param count the number of lanes over which {@link #laneOf} spreads its keys
     */
    LanePurpose(int count) {
        lanes = IntStream.range(0, count).mapToObj(i -> new Lane(this, i)).toArray(Lane[]::new);
    }

    /** Whether its requests or responses can be full of records. */
    boolean carriesRecords() {
        return switch (this) {
            case REPLICATION,
                    CATCH_UP,
                    PEER_READ,
                    DEAD_LETTER,
                    PRODUCE,
                    ONE_WAY_PRODUCE,
                    TRANSACTIONAL_PRODUCE,
                    READ,
                    LARGE_READ,
                    DISK_READ,
                    LONG_POLL,
                    QUEUE,
                    QUEUE_WATCH,
                    KEYED_WRITE ->
                    true;
            default -> false;
        };
    }

    /** Whether its responses have records for clients. Followers have their own memory pool. */
    boolean servesReaders() {
        return switch (this) {
            case READ, LARGE_READ, DISK_READ, LONG_POLL, QUEUE -> true;
            default -> false;
        };
    }

    /** The lane of a purpose that has only one. */
    public Lane lane() {
        return lanes[0];
    }

    /** A separate lane for each index. */
    public Lane lane(int index) {
        return index < lanes.length ? lanes[index] : new Lane(this, index);
    }

    /** A lane that {@link #laneOf} never returns. */
    public Lane separateLane() {
        return lane(lanes.length);
    }

    /** The same lane for equal hash codes. */
    public Lane laneOf(int hash) {
        return lanes[Math.floorMod(hash, lanes.length)];
    }
}

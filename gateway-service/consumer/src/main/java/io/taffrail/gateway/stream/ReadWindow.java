package io.taffrail.gateway.stream;

import io.taffrail.kernel.runtime.Clock;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what a WebSocket client has read, and limits the records that are sent ahead of it.
 * Network buffers hold megabytes, so a successful write proves nothing. A pong does: the client has
 * read everything before the ping. Positions are those of the connection's output, in any unit. No
 * I/O; guarded by the connection.
 */
public final class ReadWindow {
    /** A ping follows at most this many bytes of records, whatever the pace. */
    public static final int PING_BYTES = 256 * 1024;

    /** A client whose first pong takes longer is assumed to ignore pings, until a pong arrives. */
    public static final long FIRST_PONG_MS = 2_000;

    private static final int FIRST_RECORDS = 16;
    private static final int PINGS_PER_WINDOW = 4;

    /** A member that slows down to one record in 20 s must still reach a ping within a timeout. */
    private static final int PINGS_PER_MEMBER_WINDOW = 80;

    /**
     * Limits the growth in one round trip, because a library may respond before its application
     * reads.
     */
    private static final long SAMPLE_MS_MIN = 32;

    /** A longer delay may be the client's own, so it counts as reading time. */
    private static final long NETWORK_MS_MAX = 200;

    /**
     * Each multiple of this many unconfirmed records adds one timeout, for a client that slows down
     * suddenly.
     */
    private static final int RECORDS_PER_TIMEOUT = 200;

    private static final int TIMEOUTS_MAX = 6;

    /** Without pongs, the distance between pings is this fraction of the records sent so far. */
    private static final int UNPACED_PING_DIVISOR = 64;

    /** How many times slower than its average a client may read between two such pings. */
    private static final int SLOWDOWN_MAX = 4;

    /**
     * A member must soon reach a revocation. Other subscribers only have to show that they are
     * alive, and pings are a large part of the cost of a fan-out.
     */
    private static final Limits MEMBER = new Limits(2_000, 4, 1);

    private static final Limits SUBSCRIBER = new Limits(16_000, FIRST_RECORDS, 8);

    private final Clock clock;
    private final long openedNs;
    private Limits limits = SUBSCRIBER;
    private long sentRecords;
    private long pingedRecords;
    private long confirmedRecords;
    private long pingedPosition;
    private long confirmedPosition;
    private long bytesSincePing;
    private long sampleStartMs;
    private long networkMs = NETWORK_MS_MAX;
    private long firstWaitMs = -1;

    /** Records per millisecond; 0 until it has been measured. */
    private double pace;

    /** {@link #sentRecords} after the last record that was sent without waiting for pongs. */
    private long unpacedRecords;

    private boolean countsWritesAsRead;
    private Runnable onLatePong = () -> {};
    private @Nullable Deque<Awaited> awaited;

    /**
     * @param aheadMs the reading time that the unconfirmed records may take
     */
    private record Limits(long aheadMs, int recordsMin, int pingIntervalMin) {}

    private record Awaited(long position, Runnable task) {}

    /**
     * The payload of a ping. The pong returns it, so pings in flight need no memory.
     *
     * @param records how many were sent before it
     * @param sampleRecords how many of them the client had yet to read at {@code sampleStartMs}
     */
    public record Ping(long position, long records, long sampleRecords, long sampleStartMs) {
        public static final int BYTES = 4 * Long.BYTES;

        public byte[] toBytes() {
            return ByteBuffer.allocate(BYTES)
                    .putLong(position)
                    .putLong(records)
                    .putLong(sampleRecords)
                    .putLong(sampleStartMs)
                    .array();
        }

        /** Returns null for the payload of an unsolicited pong. */
        public static @Nullable Ping parse(byte[] payload) {
            ByteBuffer in = ByteBuffer.wrap(payload);
            return payload.length == BYTES
                    ? new Ping(in.getLong(), in.getLong(), in.getLong(), in.getLong())
                    : null;
        }
    }

    public ReadWindow(Clock clock) {
        this.clock = clock;
        this.openedNs = clock.nanoTime();
    }

    /** The connection carries a group member from now on. */
    public void joinGroup() {
        limits = MEMBER;
    }

    /**
     * Whether a subscription may send. One that has nothing in flight always may, so that another
     * subscription's backlog cannot starve it.
     *
     * @param ownRecords {@link #sentRecords} after its last record
     */
    public boolean hasRoom(long ownRecords) {
        return countsWritesAsRead
                || ownRecords <= confirmedRecords
                || pingedRecords - confirmedRecords < size();
    }

    private long size() {
        return pace == 0
                ? FIRST_RECORDS
                : Math.max(limits.recordsMin(), (long) (pace * limits.aheadMs()));
    }

    /** How many records may be sent before the next ping; at least one. */
    public int recordsBeforePing() {
        return Math.clamp(pingInterval() - (sentRecords - pingedRecords), 1, Integer.MAX_VALUE);
    }

    /** How many records a frame may have. Only a member gets smaller frames than it requested. */
    public int recordsPerFrame() {
        return isMember()
                ? Math.clamp(
                        windowPart(PINGS_PER_WINDOW),
                        (int) Math.min(size(), FIRST_RECORDS),
                        Integer.MAX_VALUE)
                : Integer.MAX_VALUE;
    }

    private boolean isMember() {
        return limits.equals(MEMBER);
    }

    private long pingInterval() {
        return windowPart(isMember() ? PINGS_PER_MEMBER_WINDOW : PINGS_PER_WINDOW);
    }

    private long windowPart(int parts) {
        // A client without a pong may only be late, so the start of its backlog has frequent pings.
        long records =
                countsWritesAsRead
                        ? sentRecords / UNPACED_PING_DIVISOR
                        : (long) (pace * limits.aheadMs()) / parts;
        return Math.max(limits.pingIntervalMin(), records);
    }

    public void sent(int records, int bytes) {
        if (records > 0 && !hasUnconfirmed()) {
            sampleStartMs = nowMs();
            startWaiting();
        }
        sentRecords += records;
        if (countsWritesAsRead) {
            unpacedRecords = sentRecords;
        }
        bytesSincePing += bytes;
    }

    public long sentRecords() {
        return sentRecords;
    }

    public boolean hasUnconfirmed() {
        return sentRecords > confirmedRecords;
    }

    /** Check it after records, a pong and {@link #await}. */
    public boolean isPingDue() {
        return sentRecords - pingedRecords >= pingInterval()
                || bytesSincePing >= PING_BYTES
                || (awaited != null
                        && confirmedPosition == pingedPosition
                        && awaited.getLast().position() > pingedPosition);
    }

    /**
     * @param position the position of the end of the ping itself
     */
    public Ping ping(long position) {
        pingedPosition = position;
        pingedRecords = sentRecords;
        bytesSincePing = 0;
        return new Ping(
                position,
                sentRecords,
                sentRecords - confirmedRecords,
                hasUnconfirmed() ? sampleStartMs : nowMs());
    }

    /** Confirms this ping and all earlier ones. Returns false if it is not an outstanding ping. */
    public boolean pong(Ping ping) {
        if (ping.position() <= confirmedPosition
                || ping.position() > pingedPosition
                || ping.records() > pingedRecords) {
            return false;
        }
        if (countsWritesAsRead) {
            tasks().addFirst(new Awaited(0, onLatePong));
        }
        countsWritesAsRead = false;
        confirmedPosition = ping.position();
        long nowMs = nowMs();
        long elapsedMs = nowMs - ping.sampleStartMs();
        if (ping.sampleRecords() == 0) {
            networkMs = Math.clamp(elapsedMs, 0, networkMs);
        } else if (ping.records() > confirmedRecords) {
            pace = (double) ping.sampleRecords() / Math.max(SAMPLE_MS_MIN, elapsedMs - networkMs);
            confirmedRecords = ping.records();
            sampleStartMs = nowMs;
        }
        return true;
    }

    /** Whether the caller should stop waiting for pongs, with {@link #countWritesAsRead}. */
    public boolean isFirstPongOverdue() {
        return !countsWritesAsRead
                && confirmedPosition == 0
                && firstWaitMs >= 0
                && nowMs() - firstWaitMs >= FIRST_PONG_MS;
    }

    /** For a client that ignores pings, or has closed normally. */
    public void countWritesAsRead() {
        countsWritesAsRead = true;
    }

    /** How long the client may be inactive: the timeout, and more while it has records to read. */
    public long inactivityMsMax(long timeoutMs) {
        long unconfirmed = sentRecords - confirmedRecords;
        // A member that has vanished blocks its partitions, so it gets less.
        int perTimeout = isMember() || confirmedPosition == 0 ? RECORDS_PER_TIMEOUT : 1;
        return timeoutMs * Math.min(TIMEOUTS_MAX, 1 + unconfirmed / perTimeout)
                + unpacedReadingMs();
    }

    /** A client whose first pong was late has a backlog with pings too far apart for its pace. */
    private long unpacedReadingMs() {
        long recordsToPing = confirmedRecords / UNPACED_PING_DIVISOR;
        return pace > 0 && confirmedRecords < unpacedRecords
                ? (long) (SLOWDOWN_MAX * recordsToPing / pace)
                : 0;
    }

    /** Keeps the task until the client has read up to the position. */
    public void await(long position, Runnable task) {
        tasks().add(new Awaited(position, task));
        startWaiting();
    }

    private Deque<Awaited> tasks() {
        if (awaited == null) {
            awaited = new ArrayDeque<>(1);
        }
        return awaited;
    }

    /**
     * Sets the task that becomes ready when a pong shows that writes were wrongly counted as read.
     */
    public void onLatePong(Runnable task) {
        onLatePong = task;
    }

    /** Removes the oldest task if the client has read up to its position. */
    public @Nullable Runnable takeReadyTask(long writtenPosition) {
        Deque<Awaited> tasks = awaited;
        if (tasks == null
                || tasks.element().position() > writtenPosition
                || !isRead(tasks.element().position())) {
            return null;
        }
        if (tasks.size() == 1) {
            awaited = null;
        }
        return tasks.remove().task();
    }

    private boolean isRead(long writtenPosition) {
        return countsWritesAsRead || writtenPosition <= confirmedPosition;
    }

    private void startWaiting() {
        if (firstWaitMs < 0) {
            firstWaitMs = nowMs();
        }
    }

    private long nowMs() {
        return (clock.nanoTime() - openedNs) / 1_000_000;
    }
}

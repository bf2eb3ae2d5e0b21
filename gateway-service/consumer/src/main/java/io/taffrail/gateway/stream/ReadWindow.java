package io.taffrail.gateway.stream;

import io.taffrail.kernel.runtime.Clock;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what a WebSocket client has read, and limits the records that are sent ahead of it.
 * Network buffers hold megabytes, so a successful write proves nothing. A pong does: the client has
 * read everything before the ping. The window is the number of records that the client has recently
 * confirmed, so it at most doubles in a round trip, and a library that fills its own queue at once
 * gets only as many again. Positions are those of the connection's output, in any unit. No I/O;
 * guarded by the connection.
 */
public final class ReadWindow {
    /** A ping follows at most this many bytes of records, whatever the pace. */
    public static final int PING_BYTES = 256 * 1024;

    /** A client whose first pong takes longer gets its records unpaced, until a pong arrives. */
    public static final long FIRST_PONG_MS = 2_000;

    /** A member's frame may fill a window of up to this size, and a quarter of a larger one. */
    private static final int WHOLE_FRAME_RECORDS = 16;

    /**
     * Node.js's {@code ws} drops a connection that has 60 unsent pongs. Over TLS, it sends none
     * until it has handled all its input.
     */
    private static final int PINGS_IN_FLIGHT_MAX = 50;

    /**
     * With this many records between pings, a read of 64 kB has fewer than 60, and a member that
     * slows down to one record in 20 s still reaches a ping in time.
     */
    private static final int SAFE_PING_RECORDS = 12;

    private static final int SMALL_WINDOW_RECORDS = 1_024;
    private static final int PINGS_PER_SMALL_WINDOW = 32;
    private static final int PINGS_PER_LARGE_WINDOW = 40;

    /**
     * Each multiple of this many unconfirmed records adds one timeout, for a client that slows down
     * suddenly.
     */
    private static final int RECORDS_PER_TIMEOUT = 64;

    private static final int TIMEOUTS_MAX = 6;

    /** Without pongs, the distance between pings is this fraction of the records sent so far. */
    private static final int UNPACED_PING_DIVISOR = 64;

    /** How many times slower than its average a client may read between two such pings. */
    private static final int SLOWDOWN_MAX = 4;

    /** A member must soon reach a revocation, however slow it is. */
    private static final Limits MEMBER = new Limits(2_000, 1);

    /** Pings are a large part of the cost of a fan-out, so other subscribers get fewer. */
    private static final Limits SUBSCRIBER = new Limits(5_000, 16);

    private final Clock clock;
    private final long openedNs;
    private Limits limits = SUBSCRIBER;
    private long sentRecords;
    private long pingedRecords;
    private long confirmedRecords;
    private long pingedPosition;
    private long confirmedPosition;
    private long sentPings;
    private long confirmedPings;
    private long bytesSincePing;
    private long firstWaitMs = -1;
    private long size = SUBSCRIBER.recordsMin();

    /** Null until a record is confirmed, so that an idle connection does not pay for it. */
    private @Nullable RecentCount recent;

    /** {@link #sentRecords} after the last record that was sent without waiting for pongs. */
    private long unpacedRecords;

    private boolean isUnpaced;
    private @Nullable Deque<Awaited> awaitingRead;
    private @Nullable Deque<Awaited> awaitingWrite;

    /**
     * @param periodMs how long a confirmed record counts towards the window
     */
    private record Limits(long periodMs, int recordsMin) {}

    private record Awaited(long position, Object owner, Runnable task) {}

    /**
     * The payload of a ping. The pong returns it, so pings in flight need no memory.
     *
     * @param records how many were sent before it
     */
    public record Ping(long position, long records, long sentMs, long number) {
        public static final int BYTES = 4 * Long.BYTES;

        public byte[] toBytes() {
            return ByteBuffer.allocate(BYTES)
                    .putLong(position)
                    .putLong(records)
                    .putLong(sentMs)
                    .putLong(number)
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
        if (!isMember()) {
            limits = MEMBER;
            size = MEMBER.recordsMin();
            recent = null;
        }
    }

    /**
     * Whether a subscription may send. One that has nothing in flight always may, so that another
     * subscription's backlog cannot starve it.
     *
     * @param ownRecords {@link #sentRecords} after its last record
     */
    public boolean hasRoom(long ownRecords) {
        return isUnpaced
                || ownRecords <= confirmedRecords
                || (room() > 0 && sentPings - confirmedPings < PINGS_IN_FLIGHT_MAX);
    }

    private long room() {
        return confirmedRecords + size - sentRecords;
    }

    /** How many records may be sent before the next ping or the end of the window; at least one. */
    public int recordsBeforePing() {
        long records = pingedRecords + pingInterval() - sentRecords;
        boolean isLimited = !isUnpaced && room() > 0;
        return Math.clamp(isLimited ? Math.min(records, room()) : records, 1, Integer.MAX_VALUE);
    }

    /** How many records a frame may have. Only a member gets smaller frames than it requested. */
    public int recordsPerFrame() {
        if (!isMember()) {
            return Integer.MAX_VALUE;
        }
        long records =
                isUnpaced
                        ? Math.max(WHOLE_FRAME_RECORDS, pingInterval())
                        : Math.max(Math.min(size, WHOLE_FRAME_RECORDS), size / 4);
        return Math.clamp(records, 1, Integer.MAX_VALUE);
    }

    private boolean isMember() {
        return limits.equals(MEMBER);
    }

    private long pingInterval() {
        if (isUnpaced) {
            return unpacedPingInterval(sentRecords);
        }
        if (isMember()) {
            long small = Math.min(Math.ceilDiv(size, PINGS_PER_SMALL_WINDOW), SAFE_PING_RECORDS);
            return size <= SMALL_WINDOW_RECORDS ? small : size / PINGS_PER_LARGE_WINDOW;
        }
        // The last quarter of a subscriber's window is sent while the pong is in flight.
        // Beyond the window, the pings grow further apart, so that few are in flight.
        return Math.max(size - size / 4, (pingedRecords - confirmedRecords) / 4);
    }

    /** The first pong may only be late, so the start of the backlog has frequent pings. */
    private static long unpacedPingInterval(long records) {
        return Math.max(
                Math.clamp(records / 4, 1, SAFE_PING_RECORDS), records / UNPACED_PING_DIVISOR);
    }

    public void sent(int records, int bytes) {
        if (records > 0) {
            startWaiting();
        }
        sentRecords += records;
        if (isUnpaced) {
            unpacedRecords = sentRecords;
        }
        bytesSincePing += bytes;
    }

    public long sentRecords() {
        return sentRecords;
    }

    public boolean hasPinged() {
        return pingedPosition > 0;
    }

    public boolean hasUnconfirmed() {
        return sentRecords > confirmedRecords;
    }

    /** Check it after records, a pong and {@link #awaitRead}. */
    public boolean isPingDue() {
        return sentRecords - pingedRecords >= pingInterval()
                || (!isUnpaced && room() <= 0 && pingedRecords == confirmedRecords)
                || bytesSincePing >= PING_BYTES
                || (awaitingRead != null
                        && !awaitingRead.isEmpty()
                        && confirmedPosition == pingedPosition
                        && awaitingRead.getLast().position() > pingedPosition);
    }

    /**
     * @param position the position of the end of the ping itself
     */
    public Ping ping(long position) {
        pingedPosition = position;
        pingedRecords = sentRecords;
        // Node.js reads at most 2 MB at once, so pings this far apart need not limit the
        // throughput.
        if (bytesSincePing < PING_BYTES) {
            sentPings++;
        }
        bytesSincePing = 0;
        return new Ping(position, sentRecords, nowMs(), sentPings);
    }

    /** Confirms this ping and all earlier ones. Returns false if it is not an outstanding ping. */
    public boolean pong(Ping ping) {
        if (ping.position() <= confirmedPosition
                || ping.position() > pingedPosition
                || ping.records() > pingedRecords) {
            return false;
        }
        isUnpaced = false;
        confirmedPosition = ping.position();
        confirmedPings = ping.number();
        if (ping.records() > confirmedRecords) {
            resize(ping.records() - confirmedRecords, ping.sentMs());
            confirmedRecords = ping.records();
        }
        return true;
    }

    private void resize(long newlyConfirmed, long pingedMs) {
        if (recent == null) {
            recent = new RecentCount(limits.periodMs());
        }
        long nowMs = nowMs();
        // A library that confirms a whole window after a long pause would otherwise keep its size.
        boolean isLate = nowMs - pingedMs > 2 * limits.periodMs();
        size = Math.max(limits.recordsMin(), 1 + recent.add(isLate ? 0 : newlyConfirmed, nowMs));
    }

    /** Whether the caller should stop waiting for pongs, with {@link #stopPacing}. */
    public boolean isFirstPongOverdue() {
        return !isUnpaced
                && confirmedPosition == 0
                && firstWaitMs >= 0
                && nowMs() - firstWaitMs >= FIRST_PONG_MS;
    }

    /** Called while the client's input is not read, because its first pong may be waiting there. */
    public void restartFirstWait() {
        if (firstWaitMs >= 0 && confirmedPosition == 0 && !isUnpaced) {
            firstWaitMs = nowMs();
        }
    }

    /** Lets a client that ignores pings receive its records. They remain unconfirmed. */
    public void stopPacing() {
        isUnpaced = true;
    }

    public boolean isUnpaced() {
        return isUnpaced;
    }

    /** How long the client may be inactive: the timeout, and more while it has records to read. */
    public long inactivityMsMax(long timeoutMs) {
        long unconfirmed = sentRecords - confirmedRecords;
        // A member that has vanished blocks its partitions, so it gets less.
        int perTimeout = isMember() || confirmedPosition == 0 ? RECORDS_PER_TIMEOUT : 1;
        return timeoutMs * Math.min(TIMEOUTS_MAX, 1 + unconfirmed / perTimeout)
                + unpacedReadingMs();
    }

    /** A client whose first pong was late has a backlog whose pings grow further apart. */
    private long unpacedReadingMs() {
        return confirmedRecords > 0 && confirmedRecords < unpacedRecords
                ? SLOWDOWN_MAX
                        * (nowMs() - firstWaitMs)
                        * unpacedPingInterval(confirmedRecords)
                        / confirmedRecords
                : 0;
    }

    /** Keeps the task until a pong confirms the position. */
    public void awaitRead(long position, Object owner, Runnable task) {
        awaitingRead = append(awaitingRead, new Awaited(position, owner, task));
        startWaiting();
    }

    /** Keeps the task until the connection has accepted everything before the position. */
    public void awaitWrite(long position, Object owner, Runnable task) {
        awaitingWrite = append(awaitingWrite, new Awaited(position, owner, task));
    }

    private static Deque<Awaited> append(@Nullable Deque<Awaited> tasks, Awaited next) {
        Deque<Awaited> all = tasks == null ? new ArrayDeque<>(1) : tasks;
        all.add(next);
        return all;
    }

    /** Discards the owner's tasks that wait for a pong, which may never arrive. */
    public void cancelReads(Object owner) {
        if (awaitingRead != null) {
            awaitingRead.removeIf(each -> each.owner().equals(owner));
        }
    }

    /** Removes a task whose wait is over. The tasks of each kind stay in order. */
    public @Nullable Runnable takeReadyTask(long writtenPosition) {
        Runnable task = takeFirst(awaitingWrite, at -> at <= writtenPosition);
        return task != null
                ? task
                : takeFirst(awaitingRead, at -> at <= writtenPosition && isRead(at));
    }

    private static @Nullable Runnable takeFirst(
            @Nullable Deque<Awaited> tasks, LongPredicate isReached) {
        return tasks != null && !tasks.isEmpty() && isReached.test(tasks.element().position())
                ? tasks.remove().task()
                : null;
    }

    private boolean isRead(long position) {
        return position <= confirmedPosition;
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

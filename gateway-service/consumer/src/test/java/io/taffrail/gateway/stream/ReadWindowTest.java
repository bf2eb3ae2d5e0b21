package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client with an endless backlog, in virtual time. */
class ReadWindowTest implements Clock {
    private double nowMs;
    private final ReadWindow window = new ReadWindow(this);
    private final Queue<Pong> pongs = new ArrayDeque<>();
    private double busyUntilMs;
    private long position;
    private int delayMs;

    private record Pong(double arrivalMs, ReadWindow.Ping ping) {}

    @Override
    public long nowMs() {
        return (long) nowMs;
    }

    @Override
    public long nanoTime() {
        return (long) (nowMs * 1_000_000);
    }

    @ParameterizedTest
    @CsvSource({"0.05, 0", "1, 0", "10, 0", "10, 100", "1000, 500", "100000, 100"})
    void aMemberIsSentAFewSecondsOfReading(double recordsPerSecond, int delayMs) {
        window.joinGroup();
        read(recordsPerSecond, delayMs, 600_000);
        fill(recordsPerSecond, delayMs);
        assertThat(busyUntilMs - nowMs).isBetween(1_000.0, 2_100 + 1_000 / recordsPerSecond);
    }

    @Test
    void aFastMembersWindowDoublesInEachRoundTrip() {
        window.joinGroup();
        read(500_000, 30, 3_000);
        // 15,000 records are in flight at this rate.
        assertThat(busyUntilMs - window.sentRecords() / 500.0).isLessThanOrEqualTo(14 * 30);
    }

    @Test
    void aSubscriberThatKeepsUpIsPingedEveryFewSeconds() {
        int pings = 0;
        for (; nowMs < 120_000; nowMs += 10) {
            assertThat(window.hasRoom(window.sentRecords())).isTrue();
            window.sent(1, 150);
            if (window.isPingDue()) {
                assertThat(window.pong(window.ping(++position))).isTrue();
                pings++;
            }
        }
        assertThat(pings).isLessThan(40);
    }

    /** The limit of Node.js's ws. Such a read holds about 540 of the smallest records. */
    @ParameterizedTest
    @CsvSource({"30, false", "100, false", "400, false", "100000, false", "1, true"})
    void aReadOf64KilobytesHasFewerThan60Pings(double recordsPerSecond, boolean isUnpaced) {
        window.joinGroup();
        if (isUnpaced) {
            window.stopPacing();
        }
        while (window.sentRecords() < 20_000) {
            while (window.hasRoom(window.sentRecords()) && window.sentRecords() < 20_000) {
                send(recordsPerSecond, 30);
            }
            long readEnd = pongs.element().ping().records() + 540;
            assertThat(pongs.stream().filter(each -> each.ping().records() <= readEnd))
                    .hasSizeLessThan(60);
            receivePong();
        }
    }

    /** Over TLS, Node.js sends no pong until it has handled all its input, up to 2 MB. */
    @ParameterizedTest
    @CsvSource({"5, 0", "100, 30", "500, 0", "500, 30", "50000, 0", "5000000, 30"})
    void aPacedMemberHasFewerThan60PingsInItsInput(double recordsPerSecond, int delayMs) {
        window.joinGroup();
        for (int i = 0; i < 5_000; i++) {
            fill(recordsPerSecond, delayMs);
            long inputEnd = pongs.element().ping().records() + (2 << 20) / 150;
            assertThat(pongs.stream().takeWhile(each -> each.ping().records() <= inputEnd).count())
                    .isLessThan(60);
            receivePong();
        }
    }

    /** As with {@code on_slow=skip}, or with many subscriptions on one socket. */
    @Test
    void aSubscriberThatExceedsItsWindowHasFewerThan60PingsIn2Megabytes() {
        while (window.sentRecords() < (2 << 20) / 150) {
            send(50_000, 30);
        }

        assertThat(pongs.size()).isLessThan(60);
    }

    @Test
    void aSlowSubscriberConfirmsItsRecordsInTime() {
        read(0.05, 0, 3_600_000);
        assertThat(window.sentRecords()).isBetween(180L, 220L);
    }

    @Test
    void aSubscriptionWithNothingInFlightIsNotBlockedByAnother() {
        window.sent(500, 1);
        var _ = window.ping(1);
        assertThat(window.hasRoom(500)).isFalse();
        assertThat(window.hasRoom(0)).isTrue();
    }

    @Test
    void aPongConfirmsOnlyWhatWasSentAndOnlyOnce() {
        window.sent(5, 1);
        ReadWindow.Ping ping = window.ping(7);
        assertThat(window.pong(new ReadWindow.Ping(8, 5, 0, 1))).isFalse();
        assertThat(window.pong(ping)).isTrue();
        assertThat(window.pong(ping)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0.05, 5000", "1, 5000", "1, 50000", "100, 50000"})
    void aMemberThatStartsLateIsNotDroppedAndIsPacedAgain(double recordsPerSecond, int backlog) {
        window.joinGroup();
        busyUntilMs = 5_000;
        pongs.add(new Pong(busyUntilMs, window.ping(++position)));
        window.stopPacing();
        while (window.sentRecords() < backlog) {
            send(recordsPerSecond, 0);
        }
        receivePong();
        assertThat(window.hasRoom(window.sentRecords())).isFalse();
        readUntil(recordsPerSecond, 0, (long) busyUntilMs + 600_000);
        assertThat(busyUntilMs - nowMs).isLessThan(Math.max(4_000, 5_000 / recordsPerSecond));
        assertThat(window.inactivityMsMax(45_000)).isLessThanOrEqualTo(180_000);
    }

    private void read(double recordsPerSecond, int delayMs, long untilMs) {
        this.delayMs = delayMs;
        pongs.add(new Pong(delayMs, window.ping(++position)));
        readUntil(recordsPerSecond, delayMs, untilMs);
    }

    private void readUntil(double recordsPerSecond, int delayMs, long untilMs) {
        while (nowMs < untilMs) {
            fill(recordsPerSecond, delayMs);
            receivePong();
        }
    }

    private void fill(double recordsPerSecond, int delayMs) {
        while (window.hasRoom(window.sentRecords())) {
            send(recordsPerSecond, delayMs);
        }
    }

    private void send(double recordsPerSecond, int delayMs) {
        int count = Math.min(2_000, window.recordsBeforePing());
        window.sent(count, 150 * count);
        busyUntilMs = Math.max(busyUntilMs, nowMs) + 1_000 * count / recordsPerSecond;
        if (window.isPingDue()) {
            pongs.add(new Pong(busyUntilMs + delayMs, window.ping(++position)));
        }
    }

    private void receivePong() {
        Pong next = pongs.remove();
        assertThat(next.arrivalMs() - nowMs).isLessThan(window.inactivityMsMax(45_000));
        nowMs = next.arrivalMs();
        assertThat(window.pong(next.ping())).isTrue();
        if (window.isPingDue()) {
            pongs.add(new Pong(Math.max(busyUntilMs, nowMs) + delayMs, window.ping(++position)));
        }
    }

    @ParameterizedTest
    @CsvSource({"10", "30", "90", "450"})
    void aMemberThatSlowsDownReachesItsNextPingInTime(double recordsPerSecond) {
        window.joinGroup();
        read(recordsPerSecond, 0, 60_000);
        var _ = window.ping(++position);
        assertThat(window.recordsBeforePing() * 20_000L).isLessThan(window.inactivityMsMax(45_000));
    }
}

package io.taffrail.broker.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.Retention.SegmentAge;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three sealed segments of ten records and 100 bytes each, written a second apart. */
class RetentionTest {

    private static final long NOW_MS = 100_000;
    private static final List<SegmentAge> SEGMENTS =
            List.of(
                    new SegmentAge(10, 100, NOW_MS - 3000),
                    new SegmentAge(20, 100, NOW_MS - 2000),
                    new SegmentAge(30, 100, NOW_MS - 1000));
    private static final long ALL_REPLICATED = 40;
    private static final LogConfig KEEP_ALL = LogConfig.DEFAULT.withRetention(-1, -1);

    @Test
    void withoutLimitsNothingIsDeleted() {
        assertThat(count(SEGMENTS, 0, 0, ALL_REPLICATED, KEEP_ALL)).isZero();
    }

    @Test
    void segmentsAreDeletedWhenTheirNewestRecordIsOlderThanTheLimit() {
        assertThat(count(SEGMENTS, 0, 0, ALL_REPLICATED, retentionMs(3000))).isZero();
        assertThat(count(SEGMENTS, 0, 0, ALL_REPLICATED, retentionMs(2999))).isEqualTo(1);
        assertThat(count(SEGMENTS, 0, 0, ALL_REPLICATED, retentionMs(0))).isEqualTo(3);
    }

    @Test
    void segmentsAreDeletedWhileTheRestStillReachesTheSizeLimit() {
        assertThat(count(SEGMENTS, 50, 0, ALL_REPLICATED, retentionBytes(251))).isZero();
        assertThat(count(SEGMENTS, 50, 0, ALL_REPLICATED, retentionBytes(250))).isEqualTo(1);
        assertThat(count(SEGMENTS, 50, 0, ALL_REPLICATED, retentionBytes(150))).isEqualTo(2);
        assertThat(count(SEGMENTS, 50, 0, ALL_REPLICATED, retentionBytes(0)))
                .as("the active one too")
                .isEqualTo(4);
    }

    @Test
    void unreplicatedRecordsAreKeptRegardlessOfAgeAndSize() {
        assertThat(count(SEGMENTS, 0, 0, 19, retentionMs(0))).isEqualTo(1);
        assertThat(count(SEGMENTS, 0, 0, 20, retentionMs(0))).isEqualTo(2);
        assertThat(count(SEGMENTS, 0, 0, 0, retentionBytes(0))).isZero();
    }

    @Test
    void segmentsBelowTheLogStartOffsetAreDeletedUnderAnyPolicy() {
        assertThat(count(SEGMENTS, 0, 19, ALL_REPLICATED, KEEP_ALL)).isEqualTo(1);
        assertThat(count(SEGMENTS, 0, 20, ALL_REPLICATED, KEEP_ALL)).isEqualTo(2);
        assertThat(count(SEGMENTS, 0, 20, ALL_REPLICATED, compactedOnly(0))).isEqualTo(2);
    }

    @Test
    void aTopicThatIsOnlyCompactedKeepsOldRecords() {
        assertThat(count(SEGMENTS, 0, 0, ALL_REPLICATED, compactedOnly(0))).isZero();
    }

    @Test
    void aRecentSegmentProtectsTheOlderOnesThatFollowIt() {
        List<SegmentAge> young =
                List.of(
                        new SegmentAge(10, 100, NOW_MS),
                        new SegmentAge(20, 100, NOW_MS - 9000),
                        new SegmentAge(30, 100, NOW_MS - 9000));

        assertThat(count(young, 0, 0, ALL_REPLICATED, retentionMs(5000))).isZero();
    }

    @Test
    void anExpiredActiveSegmentIsDeletedWithAllOthers() {
        var old = new SegmentAge(40, 100, NOW_MS - 900);
        assertThat(count(SEGMENTS, old, 0, ALL_REPLICATED, retentionMs(800))).isEqualTo(4);
        assertThat(count(SEGMENTS, old, 0, 39, retentionMs(800))).isEqualTo(3);
        var blank = new SegmentAge(30, 0, 0);
        assertThat(count(SEGMENTS, blank, 0, ALL_REPLICATED, retentionMs(0))).isEqualTo(3);
    }

    @Test
    void theActiveSegmentIsKeptWhenOnlyTheLogStartOffsetHasPassedIt() {
        var hidden = new SegmentAge(40, 100, NOW_MS);
        assertThat(count(SEGMENTS, hidden, 40, ALL_REPLICATED, KEEP_ALL)).isEqualTo(3);
    }

    private static int count(
            List<SegmentAge> segments,
            long activeBytes,
            long logStartOffset,
            long highWatermark,
            LogConfig config) {
        var active = new SegmentAge(40, activeBytes, NOW_MS);
        return count(segments, active, logStartOffset, highWatermark, config);
    }

    private static int count(
            List<SegmentAge> sealed,
            SegmentAge active,
            long logStartOffset,
            long highWatermark,
            LogConfig config) {
        var segments = new ArrayList<>(sealed);
        segments.add(active);
        return Retention.segmentsToDelete(segments, logStartOffset, highWatermark, config, NOW_MS);
    }

    private static LogConfig retentionMs(long ms) {
        return LogConfig.DEFAULT.withRetention(ms, -1);
    }

    private static LogConfig retentionBytes(long bytes) {
        return LogConfig.DEFAULT.withRetention(-1, bytes);
    }

    private static LogConfig compactedOnly(long retentionMs) {
        return retentionMs(retentionMs).toBuilder().isDeleted(false).isCompacted(true).build();
    }
}

package io.taffrail.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FollowerProgressTest {

    private static final long LAG_MAX_MS = 10_000;

    @Test
    void aFollowerThatStaysTwoSecondsBehindIsInSync() {
        var follower = new FollowerProgress(0);

        for (int fetch = 0; fetch < 600; fetch++) {
            follower.onFetch(1, fetch, 0, fetch + 20, fetch * 100L);
            assertThat(follower.isCaughtUpWithin(fetch + 20, fetch * 100L, LAG_MAX_MS)).isTrue();
        }
    }

    @Test
    void aFollowerThatKeepsFallingBehindIsOutOfSync() {
        var follower = new FollowerProgress(0);

        for (int fetch = 0; fetch <= 210; fetch++) {
            follower.onFetch(1, fetch, 0, fetch * 2L, fetch * 100L);
        }

        assertThat(follower.isCaughtUpWithin(420, 21_000, LAG_MAX_MS)).isFalse();
    }
}

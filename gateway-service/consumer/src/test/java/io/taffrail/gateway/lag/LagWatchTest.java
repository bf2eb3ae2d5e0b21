package io.taffrail.gateway.lag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.MemoryGroups;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.LagWatcher.Update;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Measurement rounds for lag watchers. The test advances time in ticks. */
class LagWatchTest {

    private final MemoryCluster cluster = new MemoryCluster();
    private final MemoryGroups groups = new MemoryGroups(cluster);
    private final LagWatch watch =
            new LagWatch(
                    cluster.linked().groupDirectory(),
                    new GroupLags(cluster, new FirstUnread(cluster, cluster)),
                    Clock.system(),
                    10);

    LagWatchTest() {
        cluster.addTopic("orders", 1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aWatcherIsServedImmediatelyAndThenOnEachTick() throws Exception {
        commit("g");
        try (var watcher = watch.watch("g")) {
            assertThat(watcher.take()).isInstanceOf(Update.Groups.class);
            assertThat(((Update.Groups) takeAfterTicks(watcher)).groups()).containsOnlyKeys("g");
        }
    }

    /** A tick is skipped if the previous round has not finished. */
    private Update takeAfterTicks(LagWatcher watcher) {
        CompletableFuture<Update> taken =
                CompletableFuture.supplyAsync(() -> take(watcher), Thread::startVirtualThread);
        await().until(() -> {
            watch.tick();
            return taken.isDone();
        });
        return taken.join();
    }

    private static Update take(LagWatcher watcher) {
        try {
            return watcher.take();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aWatchThatWasClosedEnds() throws Exception {
        commit("g");
        var watcher = watch.watch("g");
        watcher.close();
        assertThat(watcher.take()).isNull();
    }

    @Test
    void watchingMoreGroupsThanTheLimitIsRejected() throws Exception {
        for (int i = 0; i < LagWatch.GROUPS_MAX; i++) {
            commit("g" + i);
        }
        try (var all = watch.watch(null)) {
            assertThat(((Update.Groups) all.take()).groups()).hasSize(LagWatch.GROUPS_MAX);
        }
        commit("one-more");
        try (var all = watch.watch(null)) {
            assertThat(((Update.Nothing) all.take()).why().message())
                    .contains("there are 1001 groups, but watching all groups is limited to 1000");
        }
    }

    @Test
    void groupsWatchedByNameAreLimitedAndReleasedOnClose() throws Exception {
        commit("g");
        for (int i = 1; i < LagWatch.GROUPS_MAX; i++) {
            watch.watch("none" + i);
        }
        LagWatcher last = watch.watch("g");
        assertThat(last.take()).isInstanceOf(Update.Groups.class);
        try (var same = watch.watch("g")) {
            assertThat(same.take()).isInstanceOf(Update.Groups.class);
        }
        try (var rejected = watch.watch("other")) {
            assertThat(((Update.Nothing) rejected.take()).why().reason())
                    .isEqualTo(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
        }
        last.close();
        commit("other");
        try (var next = watch.watch("other")) {
            assertThat(next.take()).isInstanceOf(Update.Groups.class);
        }
    }

    private void commit(String group) {
        groups.commit(group, "", -1, Map.of(new TopicPartition("orders", 0), 0L));
    }
}

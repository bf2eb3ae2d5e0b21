package io.taffrail.gateway.consume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.ReadPermission;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.MemoryGroups;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.FeedLimits;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.HeldSink;
import io.taffrail.gateway.stream.OnReset;
import io.taffrail.gateway.stream.OnSlow;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.SharedFetches;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The order in which a group member receives its assignments and records. */
class GroupSubscriptionTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String GROUP = "g";

    private final Clock clock = Clock.system();
    private final MemoryCluster cluster = new MemoryCluster();
    private final MemoryGroups groups = new MemoryGroups(cluster);
    private final ThreadLoop loop =
            new ThreadLoop("members", 1_000, clock, Throwable::printStackTrace);
    private final HeldSink sink = new HeldSink();
    private GroupSubscription member;
    private CompletableFuture<Void> running;

    private void join(boolean isManual) {
        cluster.addTopic("orders", 1);
        write("0");
        write("1");
        var fetches = new SharedFetches(cluster, new FeedLimits(1_000, 1_000, 100_000));
        var services =
                new GroupServices(
                        cluster.linked().groups(),
                        new Subscriptions(cluster, fetches, clock),
                        new OpenStreams(),
                        loop,
                        clock,
                        UUID::randomUUID);
        var options =
                new SubscribeOptions(
                        new ReadPermission(CallerAccess.unlimited(), List.of("orders"), GROUP),
                        List.of(),
                        new StartPosition.Earliest(),
                        Encoding.auto(Framing.LINE),
                        null,
                        OnSlow.BLOCK,
                        OnReset.EARLIEST,
                        1,
                        SubscribeOptions.NO_LIMIT);
        member =
                services.open(
                        options,
                        services.resolveMember(
                                options,
                                new GroupOptions(
                                        GROUP,
                                        isManual ? GroupOptions.Ack.MANUAL : GroupOptions.Ack.AUTO),
                                Credit.unlimited()),
                        sink,
                        new Notes());
        running = member.start();
    }

    @AfterEach
    void leave() throws InterruptedException {
        member.stop();
        sink.take(100);
        running.join();
        loop.close();
        cluster.close();
    }

    @Test
    void aMemberFencedWithARecordInFlightIsNotifiedInRecordOrder() {
        join(true);
        await().until(() -> sink.heard().contains("record 0"));

        groups.fence(GROUP);
        await().until(() -> groups.memberCount(GROUP) == 1);
        sink.take(100);

        await().until(() -> sink.heard().contains("caught up"));
        assertThat(sink.heard())
                .containsExactly(
                        "assigned",
                        "record 0",
                        "revoked",
                        "assigned",
                        "record 0",
                        "record 1",
                        "caught up");
    }

    @Test
    void aStalledMemberLeavesAndContinuesAfterTheRecordsThatItWrote() {
        join(false);
        await().until(() -> sink.heard().contains("record 0"));

        member.suspend();
        member.suspend();
        await().until(() -> groups.memberCount(GROUP) == 0);
        assertThat(groups.committed(GROUP)).containsEntry(ORDERS, 0L);
        sink.take(100);

        await().untilAsserted(() -> assertThat(groups.committed(GROUP)).containsEntry(ORDERS, 2L));
        assertThat(sink.heard())
                .filteredOn(event -> !event.equals("caught up"))
                .containsExactly("assigned", "record 0", "revoked", "assigned", "record 1");
        assertThat(running).isNotDone();
    }

    private void write(String value) {
        var writer = new BatchWriter(Compression.NONE, 10_000);
        writer.append(1000, null, value.getBytes(), List.of());
        cluster.produce(ORDERS, writer.build(), ProduceAcks.ALL, 1000).join();
    }

    private final class Notes implements GroupSubscription.AssignmentListener {

        @Override
        public void assigned(Set<TopicPartition> partitions, ResumeToken position) {
            sink.heard().add("assigned");
        }

        @Override
        public void revoked(Set<TopicPartition> partitions) {
            sink.heard().add("revoked");
        }
    }
}

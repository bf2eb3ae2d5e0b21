package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.link.FetchersByLoop;
import io.taffrail.broker.link.LeaderSource;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower changes its epoch or its fetcher while fetches are in flight. */
class FollowingAnewTest {

    @TempDir Path root;

    private final HandLoop loop = new HandLoop();
    private final List<LeaderSource.Round> rounds = new ArrayList<>();
    private final List<CompletableFuture<Map<PartitionId, LeaderResponse>>> responses =
            new ArrayList<>();
    private final List<CompletableFuture<Map<PartitionId, LeaderResponse>>> catchUps =
            new ArrayList<>();
    private final FetchersByLoop fetchers =
            new FetchersByLoop(
                    List.of(loop),
                    (_, _, isCatchUp) -> isCatchUp ? this::catchUp : this::fetch,
                    new ReplicationThrottle(2, Clock.system()));

    @Test
    void aPartitionHasItsOwnFetcherWhileItIsBehind() throws IOException {
        fetchers.follow(MetadataImage.EMPTY.evolve(new NodeRegistered(leader()), 1));
        var store = new SyncedAtOnce(root, 2);
        Partition live =
                partition(store, "live", PartitionImage.created(0, List.of(1, 2), List.of(1, 2)));
        Partition behind =
                partition(store, "behind", PartitionImage.created(0, List.of(1, 2), List.of(1)));
        live.begin();
        behind.begin();

        catchUps.getLast().complete(endsAt(behind, -1));
        catchUps.getLast().complete(endsAt(behind, 100));
        responses.getLast().complete(endsAt(live, 0));
        assertThat(rounds.getLast().all()).containsOnlyKeys(live.id());

        catchUps.getLast().complete(endsAt(behind, 0));
        responses.getLast().complete(endsAt(live, 0));
        responses.getLast().complete(endsAt(behind, 100));
        assertThat(rounds.getLast().all()).containsOnlyKeys(live.id(), behind.id());
        assertThat(catchUps).hasSize(3);

        for (int i = 0; i < 20; i++) {
            responses.getLast().complete(endsAt(behind, 100));
        }
        assertThat(rounds.getLast().all()).containsOnlyKeys(live.id());
        assertThat(catchUps).hasSize(4);
    }

    @Test
    void aRejectionFromThePreviousEpochDoesNotDelayTheNext() throws IOException {
        fetchers.follow(MetadataImage.EMPTY.evolve(new NodeRegistered(leader()), 1));
        PartitionImage image = PartitionImage.created(0, List.of(1, 2), List.of(1, 2));
        var store = new SyncedAtOnce(root, 2);
        Partition other = partition(store, "other", image);
        Partition shard = partition(store, "shard", image);
        other.begin();
        shard.begin();
        responses.getLast().complete(Map.of());
        int before = rounds.size();

        shard.become(image.withCoordinator(1000), LogConfig.DEFAULT, 1);
        var fenced = new Rejection(ErrorCode.FENCED_LEADER_EPOCH, "the current epoch is 1");
        responses.getLast().complete(Map.of(shard.id(), new LeaderResponse.Rejected(fenced)));

        assertThat(rounds).as("without a timer").hasSize(before + 1);
        assertThat(rounds.getLast().changed().get(shard.id()).leaderEpoch()).isEqualTo(1);
    }

    private CompletableFuture<Map<PartitionId, LeaderResponse>> fetch(LeaderSource.Round round) {
        var response = new CompletableFuture<Map<PartitionId, LeaderResponse>>();
        rounds.add(round);
        responses.add(response);
        return response;
    }

    private CompletableFuture<Map<PartitionId, LeaderResponse>> catchUp(LeaderSource.Round round) {
        assertThat(round.all().keySet()).extracting(PartitionId::topic).containsExactly("behind");
        catchUps.add(new CompletableFuture<>());
        return catchUps.getLast();
    }

    private static Map<PartitionId, LeaderResponse> endsAt(
            Partition partition, long highWatermark) {
        return Map.of(
                partition.id(),
                new LeaderResponse.Records(ByteBuffer.allocate(0), highWatermark, 0));
    }

    private Partition partition(LogStore store, String topic, PartitionImage image) {
        var ports = QuietPorts.of(2, store, fetchers, () -> 5);
        var id = new PartitionId(topic, new UUID(0, topic.hashCode()), 0);
        return new Partition(id, ports, loop, image, true, LogConfig.DEFAULT, 1);
    }

    private static NodeImage leader() {
        return new NodeImage(
                1,
                NodeRole.BROKER,
                1,
                new UUID(1, 1),
                List.of(new Endpoint(Endpoint.KAFKA, "host-1", 9092)),
                null,
                false,
                false,
                List.of());
    }
}

package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What broker 1 concludes from the marks of other processes. */
class BucketWatchTest {
    private static final UUID OTHER = new UUID(0, 2);

    private final TierFixture store = new TierFixture(TierLimits.DEFAULT, 1 << 20);
    private final Tiering tiering = store.tiering;

    @BeforeEach
    void register() {
        register(1, TierFixture.INCARNATION);
    }

    private void register(int id, UUID incarnationId) {
        long index = store.image.appliedIndex() + 1;
        var node =
                new NodeImage(
                        id,
                        NodeRole.BROKER,
                        index,
                        incarnationId,
                        List.of(),
                        null,
                        false,
                        false,
                        List.of());
        store.image = store.image.evolve(new MetadataEvent.NodeRegistered(node), index);
    }

    private void mark(int id, long sequence) {
        store.objects.put(
                "c/brokers/" + new BrokerMark(id, OTHER, 0, TierFixture.INTERVAL_MS, sequence),
                new byte[0]);
    }

    @Test
    void theLeftoverMarksOfAPredecessorOnlyPostponeDeletions() {
        LongStream.range(0, 9).forEach(sequence -> mark(1, sequence));
        tiering.begin();

        for (int round = 0; round < 5; round++) {
            store.time.pass(TierFixture.INTERVAL_MS);
            assertThat(tiering.rival()).isNull();
            assertThat(tiering.mayDelete()).isFalse();
        }
        store.time.pass(2 * TierFixture.INTERVAL_MS);
        assertThat(tiering.mayDelete()).isTrue();
        assertThat(store.objects).hasSize(1);
    }

    @Test
    void anUnregisteredProcessThatRenewsItsMarkIsARival() {
        tiering.begin();
        for (int round = 0; round < 8; round++) {
            mark(1, round);
            store.time.pass(TierFixture.INTERVAL_MS);
        }

        assertThat(tiering.rival()).endsWith("delete everything in memory:///c/brokers/");
        assertThat(tiering.mayDelete()).isFalse();

        // Neither its silence nor the loss of its marks ends that.
        store.time.pass(10 * TierFixture.INTERVAL_MS);
        store.objects.keySet().removeIf(key -> key.contains(OTHER.toString()));
        store.time.pass(10 * TierFixture.INTERVAL_MS);
        assertThat(tiering.mayDelete()).isFalse();

        store.objects.clear();
        store.time.pass(2 * TierFixture.INTERVAL_MS);
        assertThat(tiering.rival()).isNull();
        assertThat(tiering.mayDelete()).isTrue();
    }

    @Test
    void aBrokerThatHasJustStartedIsNoObstacleAndIsFoundWithinSeconds() {
        tiering.begin();
        store.time.pass(1_000);
        register(2, OTHER);
        store.time.pass(1_500);
        assertThat(tiering.isChecked(List.of(1, 2))).isFalse();

        mark(2, 0);
        store.time.pass(2_500);
        assertThat(tiering.isChecked(List.of(1, 2))).isTrue();
        assertThat(tiering.uploadObstacle(List.of(1, 2))).isNull();
    }

    @Test
    void aStoreWithoutTheUploadedRecordsIsTheWrongOneAndGetsNothing() {
        var topic = new TopicImage(new UUID(0, 0), "events", false, List.of());
        var tier = new TierImage(1, 0, 10, 0, new TierImage.Index(0, 1, 50), 1, 1, 1);
        long index = store.image.appliedIndex();
        store.image =
                store.image
                        .evolve(new MetadataEvent.TopicCreated(topic), index)
                        .evolve(new MetadataEvent.TierChanged(topic.id(), 0, tier), index);
        tiering.begin();
        store.time.pass(5_000);

        assertThat(tiering.uploadObstacle(List.of(1))).contains("check taffrail.storage.url");
        assertThat(store.objects).isEmpty();
        assertThatThrownBy(() -> store.read(new RemoteLog(store.partition(0), tier), 0))
                .cause()
                .isInstanceOfSatisfying(
                        RemoteStorageException.class,
                        failure -> assertThat(failure.isPermanent()).isFalse());

        store.objects.put("c/" + store.partition(0).folder + ObjectName.indexOf(tier), new byte[0]);
        store.time.pass(5_000);
        assertThat(tiering.isUp()).isTrue();
    }

    @Test
    void theMarkOfABrokersEarlierProcessDoesNotShowWhichStoreItUsesNow() {
        mark(2, 0);
        register(2, new UUID(0, 3));
        tiering.begin();
        store.time.pass(5_000);

        assertThat(tiering.uploadObstacle(List.of(1, 2))).startsWith("brokers [2] have not");
    }

    @Test
    void uploadsWaitForTheMarkOfABrokerThatHasRestarted() {
        register(2, OTHER);
        mark(2, 0);
        tiering.begin();
        store.time.pass(1_000);
        assertThat(tiering.uploadObstacle(List.of(1, 2))).isNull();

        register(2, new UUID(0, 3));

        assertThat(tiering.isChecked(List.of(1, 2))).isFalse();
    }

    @Test
    void aBrokerWithAnotherAddressStopsAllUploadsUntilItRenewsAMarkHere() {
        register(2, OTHER);
        var declared =
                new MetadataEvent.ConfigChanged(
                        ClusterSettings.declaredBy(2), TierConfigs.URL, "file:///old/");
        store.image = store.image.evolve(declared, store.image.appliedIndex());
        // It was copied with the objects.
        mark(2, 0);
        tiering.begin();
        store.time.pass(TierFixture.INTERVAL_MS + 1_000);
        assertThat(tiering.uploadObstacle(List.of(1))).contains("memory:///", "2=file:///old/");

        mark(2, 1);
        store.time.pass(TierFixture.INTERVAL_MS);
        assertThat(tiering.uploadObstacle(List.of(1, 2))).isNull();
    }

    /** Otherwise a copy of the cluster would remove it as stale, and then delete the objects. */
    @Test
    void theMarkIsRenewedWithoutAController() {
        store.hasController = false;
        tiering.begin();
        store.time.pass(1_000);
        String first = store.objects.firstKey();

        store.time.pass(2 * TierFixture.INTERVAL_MS);

        assertThat(store.objects).hasSize(1).doesNotContainKey(first);
    }

    @Test
    void aBrokerThatNeverWritesAMarkStopsUploads() {
        register(2, OTHER);
        tiering.begin();
        store.time.pass(5_000);

        assertThat(tiering.isChecked(List.of(1, 2))).isTrue();
        assertThat(tiering.uploadObstacle(List.of(1, 2)))
                .startsWith("brokers [2] have not written to memory:///c/");
        assertThat(tiering.uploadObstacle(List.of(1))).isNull();
    }
}

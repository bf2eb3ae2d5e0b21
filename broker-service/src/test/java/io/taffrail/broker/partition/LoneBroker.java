package io.taffrail.broker.partition;

import io.taffrail.broker.replication.Divergence;
import io.taffrail.broker.storage.WatchedDisk;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Broker 1 with its replica of {@code orders-0} or of another topic, which it initially leads.
 * Everything runs on the caller's thread, and syncs complete immediately. The test plays the other
 * replica, broker 2.
 */
public final class LoneBroker {

    public static final int ID = 1;
    public static final int OTHER = 2;
    public static final String TOPIC = "orders";

    private static final UUID TOPIC_ID = new UUID(0, 1);
    private static final long REGISTRATION = 1;

    private final LastContacts contacts = QuietPorts.contacts();
    private final HandLoop loop = new HandLoop();
    private final Partitions partitions;
    private final PauseDetector pauseDetector;
    private final String topic;
    private final WatchedDisk disk = new WatchedDisk();
    private MetadataImage image = MetadataImage.EMPTY;

    public LoneBroker(Path directory) throws IOException {
        this(directory, TOPIC, TopicSchemas.NONE);
    }

    public LoneBroker(Path directory, String topic, TopicSchemas schemas) throws IOException {
        this(
                directory,
                () -> CompletableFuture.completedFuture(false),
                topic,
                schemas,
                Clock.system());
    }

    /**
     * @param news the controller's response to a metadata refresh
     */
    LoneBroker(Path directory, Supplier<CompletableFuture<Boolean>> news) throws IOException {
        this(directory, news, TOPIC, TopicSchemas.NONE, Clock.system());
    }

    LoneBroker(Path directory, Clock clock) throws IOException {
        this(
                directory,
                () -> CompletableFuture.completedFuture(false),
                TOPIC,
                TopicSchemas.NONE,
                clock);
    }

    private LoneBroker(
            Path directory,
            Supplier<CompletableFuture<Boolean>> news,
            String topic,
            TopicSchemas schemas,
            Clock clock)
            throws IOException {
        this.topic = topic;
        var store = new SyncedAtOnce(disk, directory, ID);
        var ports =
                QuietPorts.withClock(
                        QuietPorts.of(ID, store, () -> REGISTRATION, contacts, news, schemas),
                        clock);
        pauseDetector = ports.pauseDetector();
        partitions =
                new Partitions(
                        ports, List.of(loop), now -> new EffectiveConfigs(now, ID, Map.of()));
        var replicas = List.of(ID, OTHER);
        var partition = PartitionImage.created(0, replicas, replicas);
        follow(new TopicCreated(new TopicImage(TOPIC_ID, topic, false, List.of(partition))));
        partition().open().join();
    }

    public Partitions partitions() {
        return partitions;
    }

    public Partition partition() {
        return partitions.find(TOPIC_ID, 0);
    }

    public int leaderEpoch() {
        return assigned().leaderEpoch();
    }

    /** Elects that broker in the next epoch, with both replicas in sync. */
    public void elect(int leader) {
        PartitionImage elected = assigned().withLeader(leader, List.of(ID, OTHER), List.of());
        follow(new PartitionChanged(TOPIC_ID, elected, ChangeReason.LEADER_ELECTED));
    }

    /** Removes the other replica from the ISR, so that no append waits for it. */
    public void leadAlone() {
        PartitionImage alone = assigned().withLeader(ID, List.of(ID), List.of());
        follow(new PartitionChanged(TOPIC_ID, alone, ChangeReason.LEADER_ELECTED));
    }

    /** Creates another topic, whose only replica is on this broker. */
    public void createAlone(String name) {
        var id = new UUID(1, image.appliedIndex());
        var partition = PartitionImage.created(0, List.of(ID), List.of(ID));
        follow(new TopicCreated(new TopicImage(id, name, false, List.of(partition))));
    }

    /** Appends records as a producer would. */
    public void append(int records) {
        partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(TestLog.batch(records), AppendOrigin.CLIENT),
                                Acks.ALL,
                                Long.MAX_VALUE,
                                () -> {},
                                response -> {}));
    }

    /** Reports that the follower has all of this broker's records. */
    public void otherHasAll() {
        otherHas(partition().view().log().endOffset());
    }

    void otherHas(long endOffset) {
        var log = partition().view().log();
        var read =
                new ReplicaRead(
                        OTHER, REGISTRATION, leaderEpoch(), -1, endOffset, log.logStartOffset());
        read.reportProgress(partition(), partition().view());
    }

    /** Advances time without any contact except what the test provides. */
    public void beSilentFor(long ms) {
        for (long passed = 0; passed < ms; passed += 100) {
            if (contacts.tick()) {
                partitions.checkDoubts();
            }
        }
    }

    /** Makes the loop busy until {@link #rest}, so that appends accumulate. */
    void beBusy() {
        loop.beBusy();
    }

    void rest() {
        loop.rest();
    }

    /** Fires all timers. */
    void fireTimers() {
        loop.fireTimers();
    }

    /** The broker detects that it was paused. */
    public void resume() {
        pauseDetector.setPauseLimit(-1);
        pauseDetector.tick();
        pauseDetector.setPauseLimit(60_000);
    }

    /** The broker has applied the metadata that it missed during a pause. */
    public void refreshMetadata() {
        pauseDetector.confirm(List.of(loop), pauseDetector.pauseCount());
    }

    /** A controller responds to a heartbeat. */
    public void controllerResponses() {
        contacts.onConfirmed();
    }

    /** The other broker, as the leader, sends the next records. */
    public void otherSends(int records, long highWatermark) {
        long end = partition().view().log().endOffset();
        ByteBuffer batch = TestLog.batch(end, records, leaderEpoch());
        partition()
                .replicate(leaderEpoch(), new LeaderResponse.Records(batch, highWatermark, 0))
                .join();
    }

    /** Starts a truncation that cannot finish. */
    public void truncateWithoutDescriptors(long offset) {
        // The check for damage comes first.
        disk.rejectListingsAfter(1);
        var end = new Divergence.EpochEnd(leaderEpoch(), offset);
        var _ = partition().replicate(leaderEpoch(), new LeaderResponse.Diverges(end));
    }

    public void freeDescriptors() {
        disk.rejectListingsAfter(Long.MAX_VALUE);
        partitions.tidy(Long.MAX_VALUE);
    }

    /** Changes a topic setting dynamically. */
    public void set(String setting, String value) {
        follow(new ConfigChanged(ConfigResource.topic(topic), setting, value));
    }

    public MetadataImage image() {
        return image;
    }

    private PartitionImage assigned() {
        return image.partition(TOPIC_ID, 0);
    }

    private void follow(MetadataEvent event) {
        image = image.evolve(event, image.appliedIndex() + 1);
        partitions.follow(image);
    }
}

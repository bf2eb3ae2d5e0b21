package io.taffrail.broker.partition;

import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.recovery.DoubtLedger;
import io.taffrail.broker.recovery.StartCheck;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.broker.storage.directory.LogSyncs;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.ClusterCreated;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeShutdownBegun;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.ReplicaReport;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * Broker 1 on real directories, across restarts. The test acts as the controller, and everything
 * runs on its thread.
 */
final class RestartedBroker {

    final List<Path> paths = new ArrayList<>();
    final List<ReplicaReport> reports = new ArrayList<>();
    MetadataImage image = MetadataImage.EMPTY;
    LogDirStore store;
    Partitions partitions;

    private final List<IntConsumer> pending = new ArrayList<>();
    private final HandLoop loop = new HandLoop();
    private LogDirs dirs;
    private long nodeEpoch;
    private long nowMs;

    RestartedBroker(Path... directories) {
        paths.addAll(List.of(directories));
        apply(new ClusterCreated("c"));
        apply(new FeatureLevelChanged(RulesLevels.FEATURE, RulesLevels.SUPPORTED.max()));
    }

    void start(String... acceptedLosses) throws IOException {
        var check = StartCheck.run(Disk.real(), paths, 1, image, Set.of(acceptedLosses));
        UUID incarnation = UUID.randomUUID();
        dirs = LogDirs.open(Disk.real(), paths, 1, "c", UUID::randomUUID, _ -> {});
        store =
                new LogDirStore(
                        dirs, DoubtLedger.begin(dirs, check, incarnation), _ -> new AtOnce());
        nodeEpoch = image.appliedIndex() + 1;
        reports.clear();
        pending.clear();
        var ports =
                QuietPorts.of(
                        store,
                        () -> nodeEpoch,
                        (report, onOutcome) -> {
                            reports.add(report);
                            pending.add(onOutcome);
                        });
        partitions =
                new Partitions(ports, List.of(loop), now -> new EffectiveConfigs(now, 1, Map.of()));
        apply(
                new NodeRegistered(
                        new NodeImage(
                                1,
                                NodeRole.BROKER,
                                nodeEpoch,
                                incarnation,
                                List.of(),
                                null,
                                false,
                                false,
                                store.directoryIds())));
        partitions.caughtUp();
    }

    void stop() throws IOException {
        store.prepareShutdown();
        apply(new NodeShutdownBegun(1, nodeEpoch));
        checkpoint();
        partitions.close().join();
        store.close(_ -> -1);
        partitions = null;
    }

    /** Simulates a crash, which leaves the files in their current state. */
    void crash(Path scratch) throws IOException {
        Path directory = paths.getFirst();
        copy(directory, scratch);
        dirs.close(_ -> -1);
        partitions = null;
        replace(directory, scratch);
    }

    void checkpoint() {
        store.checkpoint(partitions::highWatermark);
    }

    void apply(MetadataEvent event) {
        nowMs += 2_000;
        image =
                image.evolve(
                        new MetadataEntry(image.appliedIndex() + 1, nowMs, "test", List.of(event)));
        if (partitions != null) {
            partitions.follow(image);
        }
    }

    /** Creates a topic with broker 1 as its leader and only in-sync replica. */
    void create(String topic, Integer... replicas) {
        apply(
                new TopicCreated(
                        new TopicImage(
                                UUID.randomUUID(),
                                topic,
                                false,
                                List.of(
                                        PartitionImage.created(
                                                0, List.of(replicas), List.of(1))))));
    }

    void delete(String topic) {
        apply(new TopicDeleted(image.topic(topic).id(), topic));
    }

    void set(String topic, String key, String value) {
        apply(new ConfigChanged(ConfigResource.topic(topic), key, value));
    }

    void change(String topic, Function<PartitionImage, PartitionImage> change) {
        apply(
                new PartitionChanged(
                        image.topic(topic).id(),
                        change.apply(image.partition(topic, 0)),
                        ChangeReason.LEADER_ELECTED));
    }

    /** The controller applies the reports and elects that broker. */
    void respondAndElect(String topic, int leader) {
        change(
                topic,
                now ->
                        now.withLeader(
                                leader,
                                List.of(leader),
                                List.of(),
                                reports.getLast().log().lastEpoch()));
        List<IntConsumer> due = List.copyOf(pending);
        pending.clear();
        due.forEach(each -> each.accept(image.partition(topic, 0).partitionEpoch()));
    }

    Partition partition(String topic) {
        return partitions.find(topic, 0);
    }

    /** Appends batches of ten records. */
    void append(String topic, int batches) {
        for (int i = 0; i < batches; i++) {
            partition(topic)
                    .append(
                            new PendingAppend(
                                    new AppendRequest(TestLog.batch(10), AppendOrigin.CLIENT),
                                    Acks.LEADER,
                                    Long.MAX_VALUE,
                                    () -> {},
                                    _ -> {}));
        }
    }

    /** Fails while the log is in doubt. */
    long end(String topic) {
        return partition(topic).open().join().log().endOffset();
    }

    static void copy(Path from, Path to) throws IOException {
        try (var all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Files.copy(each, to.resolve(from.relativize(each).toString()));
            }
        }
    }

    static void remove(Path directory) throws IOException {
        try (var all = Files.walk(directory)) {
            for (Path each : all.toList().reversed()) {
                Files.delete(each);
            }
        }
    }

    static void replace(Path directory, Path copy) throws IOException {
        remove(directory);
        Files.move(copy, directory);
    }

    private static final class AtOnce implements LogSyncs {

        @Override
        public void request(PartitionLog log, Loop loop, Runnable onSynced) {
            SyncTask task = log.beginSync();
            if (task != null) {
                try {
                    task.run();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
                log.completeSync(task);
                onSynced.run();
            }
        }

        @Override
        public void close() {}
    }
}

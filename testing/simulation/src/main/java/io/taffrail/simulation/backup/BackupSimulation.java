package io.taffrail.simulation.backup;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.copy.backup.Backup;
import io.taffrail.copy.backup.BackupOptions;
import io.taffrail.copy.backup.Deletion;
import io.taffrail.copy.backup.Keep;
import io.taffrail.copy.backup.Manifest;
import io.taffrail.copy.backup.Repository;
import io.taffrail.copy.backup.Restore;
import io.taffrail.copy.backup.RestoreOptions;
import io.taffrail.copy.backup.Secrets;
import io.taffrail.copy.backup.Selection;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.simulation.backup.Ledger.Point;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.Violation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two operators back up a cluster to a faulty store and delete backups, while the cluster has
 * faults, compacts, erases keys, applies retention and has its topics recreated. Their commands
 * crash at any step. No complete backup ever lacks an object, and each restores into a cluster of
 * another size, where no source or consumer skips a record.
 */
public final class BackupSimulation {

    private static final int RESTORES_MAX = 3;

    private final Random random;
    private final Ledger ledger = new Ledger();
    private final SortedMap<String, byte[]> objects = new TreeMap<>();
    private final Map<String, Point> points = new TreeMap<>();
    private final Map<String, List<String>> objectsOf = new HashMap<>();

    /** A delayed write can bring back the manifest of a deleted backup. */
    private final Set<String> deleted = new HashSet<>();

    private final int objectBytes;

    /** Whether each command crashes one step later than the one before, instead of at random. */
    private final boolean isSweep;

    private final boolean erases;

    private int crashes;
    private int completed;
    private int deletedObjects;
    private int restoredRecords;
    private int coveredRecords;

    /** What a run has exercised. */
    public record Tally(
            int completed,
            int crashes,
            int deletedObjects,
            int restoredRecords,
            int coveredRecords) {}

    /** Ends a command as a kill does: none of its handlers run. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    private record Command(Connections cluster, Repository repository, Run run) {}

    public BackupSimulation(long seed) {
        random = new Random(seed);
        objectBytes = 200 + random.nextInt(3_000);
        isSweep = seed % 4 == 3;
        erases = seed % 3 == 1;
    }

    public Tally run() {
        try (var site = new Site(random, 3)) {
            backUp(site);
        }
        List<Point> kept = new ArrayList<>(points.values());
        kept.removeIf(point -> !isComplete(point));
        Collections.shuffle(kept, random);
        kept.stream()
                .limit(RESTORES_MAX)
                .forEach(point -> {
                    try (var site = new Site(random, 1 + random.nextInt(4))) {
                        restore(site, point);
                    }
                });
        return new Tally(completed, crashes, deletedObjects, restoredRecords, coveredRecords);
    }

    private void backUp(Site site) {
        var operator = new Clients(site, ledger, random);
        site.start(() -> Clients.TOPICS.forEach(operator::createTopic));
        site.join();
        site.injectFaults(3_000 + random.nextInt(12_000));
        site.repeat(60, new Clients(site, ledger, random)::write);
        site.repeat(100, new Clients(site, ledger, random)::transact);
        site.repeat(200, new Clients(site, ledger, random)::importRow);
        site.repeat(200, new Clients(site, ledger, random)::process);
        if (random.nextInt(3) == 0) {
            site.repeat(12_000, operator::recreateTopic);
        }
        if (erases) {
            site.repeat(3_000, new Clients(site, ledger, random)::erase);
        }
        for (int i = 0; i < 2; i++) {
            site.repeat(
                    100 + random.nextInt(5_000),
                    () -> attempt(site, crashStep(), command -> create(site, command)));
        }
        site.repeat(100 + random.nextInt(5_000), () -> attempt(site, crashStep(), this::delete));
        site.join();
        site.start(() -> complete(site, command -> create(site, command)));
        site.join();
    }

    private int crashStep() {
        return random.nextInt(3) == 0 ? random.nextInt(120) : Integer.MAX_VALUE;
    }

    /** Runs the command again until it succeeds, which it must do without faults. */
    private void complete(Site site, Consumer<Command> action) {
        int failures = 0;
        for (int step = 0; ; step++) {
            String failure = attempt(site, isSweep ? step : crashStep(), action);
            if (failure == null) {
                return;
            }
            if (!failure.isEmpty() && !site.hasFaults()) {
                if (++failures > 2) {
                    throw new Violation("a command fails in a healthy cluster: %s", failure);
                }
                // The repair has started the brokers, but they may not have registered yet.
                site.awaitNodes();
            }
        }
    }

    /** Returns null for a success, an empty text for a crash, and otherwise the error. */
    private @Nullable String attempt(Site site, int crashStep, Consumer<Command> action) {
        var steps = new AtomicInteger();
        Runnable step =
                () -> {
                    if (steps.getAndIncrement() == crashStep) {
                        throw new Crash();
                    }
                };
        Connections sockets = site.connect();
        var cluster =
                new Connections() {
                    @Override
                    public List<NodeAddress> bootstrapServers() {
                        return sockets.bootstrapServers();
                    }

                    @Override
                    public ApiMessage send(NodeAddress node, ApiMessage request, short version)
                            throws IOException {
                        step.run();
                        return sockets.send(node, request, version);
                    }
                };
        Run run = site.newRun(objectBytes);
        try {
            action.accept(
                    new Command(
                            cluster,
                            new Repository(
                                    new FaultyStore(
                                            objects, site, random, step, this::checkObjects),
                                    run),
                            run));
            return null;
        } catch (Crash e) {
            crashes++;
            return "";
        } catch (CopyException e) {
            return e.getMessage();
        }
    }

    private void create(Site site, Command command) {
        long beganNs = site.clock.nanoTime();
        MetadataImage before = site.image();
        Keep keep =
                random.nextBoolean()
                        ? Keep.forMs(random.nextInt(5_000))
                        : Keep.newest(1 + random.nextInt(3));
        var options =
                new BackupOptions(
                        random.nextInt(10) == 0,
                        Selection.ALL,
                        random.nextBoolean() ? List.of(Clients.OFFSETS) : null,
                        random.nextInt(4) == 0 ? keep : null);
        var backup =
                new Backup(
                        command.cluster(),
                        command.repository(),
                        Secrets.WITHOUT_KEY,
                        options,
                        command.run());
        Manifest manifest = backup.create(expired -> deletedObjects += expired.objects());
        Map<PartitionRef, Long> startOffsets = new HashMap<>();
        for (String name : Clients.TOPICS) {
            TopicImage topic = before.topic(name);
            if (topic != null && site.image().topic(topic.id()) != null) {
                Violation.require(
                        manifest.topics().stream().anyMatch(each -> each.id().equals(topic.id())),
                        "a backup lacks topic " + name);
                PartitionRef.allOf(topic)
                        .forEach(partition ->
                                startOffsets.put(partition, startOffset(site, partition)));
            }
        }
        points.put(manifest.id(), new Point(manifest, beganNs, startOffsets));
        completed++;
        checkObjects();
        manifest.topics().forEach(topic -> checkErased(before, topic));
        deletedObjects += backup.expire().objects();
    }

    private void checkErased(MetadataImage before, Manifest.Topic topic) {
        for (int i = 0; i < topic.partitions().size(); i++) {
            var partition = new PartitionRef(topic.id(), topic.name(), i);
            for (String object : namedBy(topic.partitions().get(i))) {
                if (!object.endsWith(".json.gz") && objects.get(object) instanceof byte[] batches) {
                    ledger.checkErased(before, partition, object, batches);
                }
            }
        }
    }

    /** The highest among the replicas. It is unknown while one is down. */
    private static long startOffset(Site site, PartitionRef partition) {
        long highest = 0;
        for (SimBroker broker : site.world.brokers()) {
            SimBrokerIncarnation process = broker.incarnation();
            Partitions all = process == null ? null : process.partitions();
            Partition replica =
                    all == null ? null : all.find(partition.topicId(), partition.number());
            PartitionView view = replica == null ? null : replica.view();
            highest =
                    Math.max(
                            highest,
                            view != null
                                    ? view.log().logStartOffset()
                                    : Clients.isCompacted(partition.topic()) ? 0 : Long.MAX_VALUE);
        }
        return highest;
    }

    /** Prefers the newest backups, on which the running ones depend. */
    private void delete(Command command) {
        List<String> ids =
                command.repository().list().map(Repository.Entry::id).toList().reversed();
        deletedObjects +=
                new Deletion(command.repository(), command.run())
                        .delete(
                                ids.stream().limit(3).filter(_ -> random.nextInt(3) == 0).toList(),
                                false)
                        .objects();
    }

    private boolean isComplete(Point point) {
        return objects.containsKey("backups/" + point.manifest().id() + ".complete.json.gz")
                && !deleted.contains(point.manifest().id());
    }

    private void checkObjects() {
        for (Point point : points.values()) {
            if (!isComplete(point)) {
                deleted.add(point.manifest().id());
                continue;
            }
            for (String object :
                    objectsOf.computeIfAbsent(
                            point.manifest().id(), _ -> namedBy(point.manifest()))) {
                if (!objects.containsKey(object)) {
                    throw new Violation("backup %s has lost %s", point.manifest().id(), object);
                }
            }
        }
    }

    private List<String> namedBy(Manifest backup) {
        return backup.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> namedBy(partition).stream())
                .toList();
    }

    /** Reads the indexes by their documented format. */
    private List<String> namedBy(Manifest.Partition partition) {
        List<String> named = new ArrayList<>();
        partition.ranges().forEach(range -> named.add(range.object()));
        for (Manifest.Index index : partition.indexes()) {
            named.add(index.object());
            for (JsonNode range : rangesOf(objects.get(index.object()))) {
                if (range.get("end_offset").asLong() > partition.startOffset()) {
                    named.add(range.get("object").asString());
                }
            }
        }
        return named;
    }

    private static Iterable<JsonNode> rangesOf(byte @Nullable [] index) {
        if (index == null) {
            return List.of();
        }
        try (var in = new GZIPInputStream(new ByteArrayInputStream(index))) {
            return JsonMapper.shared().readTree(in).get("ranges");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restore(Site site, Point point) {
        Map<String, byte[]> before = Map.copyOf(objects);
        site.injectFaults(isSweep ? 0 : random.nextInt(3_000));
        var options = new RestoreOptions(null, null, Set.of(), 0, true, 86_400_000);
        site.start(() ->
                complete(
                        site,
                        command -> {
                            var restore =
                                    new Restore(
                                            command.cluster(), command.repository(), command.run());
                            restore.apply(
                                    restore.plan(
                                            point.manifest().id(), Secrets.WITHOUT_KEY, options),
                                    _ -> {});
                        }));
        site.join();
        Violation.require(objects.equals(before), "a restore has changed the store");
        site.start(() -> {
            // Retention has had time to run.
            site.sleeper.sleep(5_000);
            Map<PartitionRef, Ledger.Restored> all = new LinkedHashMap<>();
            point.manifest().topics().forEach(topic -> check(site, point, topic, all));
            coveredRecords += ledger.checkSources(point, all);
        });
        site.join();
    }

    private void check(
            Site site, Point point, Manifest.Topic topic, Map<PartitionRef, Ledger.Restored> all) {
        var clients = new Clients(site, ledger, random);
        for (PartitionRef partition :
                PartitionRef.allOf(Objects.requireNonNull(site.image().topic(topic.name())))) {
            Ledger.Restored restored = clients.read(partition);
            var original = new PartitionRef(topic.id(), topic.name(), partition.number());
            ledger.check(point, original, Clients.isCompacted(topic.name()), restored);
            all.put(original, restored);
            if (topic.name().equals(Clients.REPARTITION)) {
                ledger.checkBacklog(point, original, restored);
            }
            Ledger.checkOffsets(point, restored.endOffset(), original);
            restoredRecords += restored.records().size();
        }
    }
}

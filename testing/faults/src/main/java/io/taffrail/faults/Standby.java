package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A single node, and a mirror that copies the load's topics to it while the faults occur. Between
 * rounds, the mirror and the node are killed in turn. The runner's thread controls it.
 */
final class Standby implements AutoCloseable {

    private static final Duration COPY_WITHIN = Duration.ofSeconds(90);
    private static final long POLL_NS = 500_000_000;
    private static final int KILL_CYCLE_ROUNDS = 4;
    private static final Map<String, String> TIMEOUTS =
            Map.of("request.timeout.ms", "5000", "default.api.timeout.ms", "5000");

    private final Endpoints source;
    private final Endpoints target;
    private final Path home;
    private final Path directory;
    private final Node node;
    private final Thread onExit = new Thread(this::kill);
    private List<RecordedTopic> topics = List.of();
    private volatile @Nullable Process mirror;

    private interface Check {
        void run(Admin original, Admin copy, CheckResult found)
                throws ExecutionException, InterruptedException;
    }

    /**
     * Starts the node, without waiting for it.
     *
     * @param port the first port of the run
     */
    Standby(FaultCluster cluster, Path home, int port, @Nullable Path keyStore) throws IOException {
        this.source = cluster.endpoints();
        this.target = new Endpoints("127.0.0.1:" + (port + 21), List.of(), false, List.of());
        this.home = home;
        this.directory = Files.createTempDirectory(cluster.directory().getParent(), "standby-");
        this.node = new Node(home, Files.createDirectory(directory.resolve(Node.ALL_ROLES + "-1")));
        Files.writeString(directory.resolve("source.properties"), NodeSettings.ofClient(keyStore));
        Files.writeString(
                node.settingsFile(), "server.address=127.0.0.1\nserver.port=" + (port + 20) + "\n");
        node.addArguments("--data", node.data().toString());
        node.addArguments("--kafka-port", Integer.toString(port + 21));
        Runtime.getRuntime().addShutdownHook(onExit);
        node.start();
    }

    void start(RecordedTopic topic, RecordedTopic table, CheckResult result)
            throws IOException, InterruptedException {
        topics = List.of(topic, table);
        FaultCluster.awaitNode(node, "ready", node::isReady);
        startMirror();
        awaitProgress(result);
    }

    private void startMirror() throws IOException {
        List<String> command = new ArrayList<>(source.commandPrefix());
        // Linux shares the CPU between sessions. Like a node, it must not get only part of the
        // runner's.
        command.add("setsid");
        command.addAll(List.of(home.resolve("taffrail").toString(), "mirror", "run"));
        command.addAll(List.of("-b", target.bootstrap(), "--source", source.bootstrap()));
        command.addAll(
                List.of("--source-config", directory.resolve("source.properties").toString()));
        topics.forEach(each -> command.addAll(List.of("--topics", each.name())));
        mirror =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        directory.resolve("mirror.log").toFile()))
                        .start();
    }

    /** The mirror must have survived the fault, and must catch up. */
    void afterRound(int number, CheckResult result) throws IOException, InterruptedException {
        requireRunning();
        if (number % KILL_CYCLE_ROUNDS == 1) {
            killMirror();
            startMirror();
        } else if (number % KILL_CYCLE_ROUNDS == 3) {
            node.signal("KILL");
            FaultCluster.await("the standby to exit", () -> node.handle().isEmpty());
            node.start();
            FaultCluster.awaitNode(node, "ready", node::isReady);
        }
        awaitProgress(result);
    }

    private void requireRunning() throws IOException {
        Process running = mirror;
        if (running == null || !running.isAlive() || node.isMissing()) {
            throw new IOException("the mirror or its standby has exited: see " + directory);
        }
    }

    /** Waits until the standby has what the cluster had committed at the first attempt. */
    private void awaitProgress(CheckResult result) throws IOException, InterruptedException {
        Map<String, Long> due = new HashMap<>();
        await(
                result,
                (original, copy, found) -> {
                    if (due.isEmpty()) {
                        due.putAll(offsets(original, "end", OffsetSpec.latest()));
                    }
                    Map<String, Long> reached = offsets(copy, "end", OffsetSpec.latest());
                    reached.replaceAll((name, end) -> Math.min(end, due.getOrDefault(name, end)));
                    CopyChecker.checkOffsets(due, reached, System.nanoTime(), found);
                });
    }

    /** The topics' histories must have the final logs, and their clients must have stopped. */
    void checkAndStop(CheckResult result) throws IOException, InterruptedException {
        await(
                result,
                (original, copy, found) ->
                        CopyChecker.checkOffsets(
                                positions(original), positions(copy), System.nanoTime(), found));
        long records = 0;
        for (RecordedTopic each : topics) {
            // Also finds an aborted record, which the copy would not mark as such.
            List<ReadRecord> copied = each.readStored(target);
            // The history also has deleted records. Retention can delete more until now.
            Map<TopicPartition, Long> starts = each.startOffsets();
            CopyChecker.checkRecords(
                    each.name(),
                    each.equals(topics.getLast()),
                    CopyChecker.from(starts, each.name(), each.history().log()),
                    CopyChecker.from(starts, each.name(), copied),
                    System.nanoTime(),
                    result);
            records += copied.size();
        }
        System.err.println("compared " + records + " records of the standby");
        kill();
    }

    /** The start and end of each partition, and each group's offsets in them. */
    private Map<String, Long> positions(Admin admin)
            throws ExecutionException, InterruptedException {
        Map<String, Long> all = offsets(admin, "start", OffsetSpec.earliest());
        all.putAll(offsets(admin, "end", OffsetSpec.latest()));
        List<TopicPartition> partitions = partitions();
        for (GroupListing group :
                admin.listGroups(ListGroupsOptions.forConsumerGroups()).all().get()) {
            admin.listConsumerGroupOffsets(group.groupId())
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .forEach((partition, committed) -> {
                        if (committed != null && partitions.contains(partition)) {
                            all.put(
                                    "the offset of %s in %s".formatted(group.groupId(), partition),
                                    committed.offset());
                        }
                    });
        }
        return all;
    }

    private Map<String, Long> offsets(Admin admin, String name, OffsetSpec spec)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> requested = new HashMap<>();
        partitions().forEach(each -> requested.put(each, spec));
        Map<String, Long> found = new HashMap<>();
        admin.listOffsets(requested, new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .all()
                .get()
                .forEach((partition, at) ->
                        found.put("the %s of %s".formatted(name, partition), at.offset()));
        return found;
    }

    private List<TopicPartition> partitions() {
        return topics.stream().flatMap(each -> each.partitions().stream()).toList();
    }

    /** Repeats the check until it passes or the time is up, and adds its last result. */
    private void await(CheckResult result, Check check) throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + COPY_WITHIN.toNanos();
        try (var original = Admin.create(source.kafka(TIMEOUTS));
                var copy = Admin.create(target.kafka(TIMEOUTS))) {
            while (true) {
                requireRunning();
                var found = new CheckResult();
                try {
                    check.run(original, copy, found);
                } catch (ExecutionException e) {
                    found.add(
                            Violation.MISCOPIED,
                            "the standby cannot be compared: " + e.getCause(),
                            System.nanoTime());
                }
                if (found.isClean() || System.nanoTime() - deadlineNs > 0) {
                    result.addAll(found);
                    return;
                }
                Clients.sleep(POLL_NS);
            }
        }
    }

    private void killMirror() {
        Process running = mirror;
        if (running != null) {
            running.descendants().forEach(ProcessHandle::destroyForcibly);
            running.destroyForcibly().onExit().join();
        }
    }

    private void kill() {
        killMirror();
        node.retire();
        try {
            node.signal("KILL");
            // The next load's standby needs its ports.
            FaultCluster.await("the standby to exit", () -> node.handle().isEmpty());
        } catch (IOException | InterruptedException e) {
            System.err.println("the standby may still run: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(onExit);
    }
}

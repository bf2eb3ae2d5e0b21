package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Starts a backup with each fault. After the load, it deletes every data directory and restores the
 * last backup.
 */
final class Backups {

    private static final String KEY = "the key of a fault run";

    private final FaultCluster cluster;
    private final Path home;
    private final String target;
    private final Path clientSettings;
    private Future<?> running = CompletableFuture.completedFuture(null);
    private long beganNs;

    /**
     * @param target a URL. The variables for S3 come from this process's environment
     */
    Backups(FaultCluster cluster, Path home, String target, @Nullable Path keyStore)
            throws IOException {
        this.cluster = cluster;
        this.home = home;
        this.target = target + "/" + UUID.randomUUID();
        this.clientSettings =
                Files.writeString(
                        cluster.directory().resolve("client.properties"),
                        NodeSettings.ofClient(keyStore));
    }

    void begin() {
        beganNs = System.nanoTime();
        var task = new FutureTask<>(() -> run("backup", "create", target));
        running = task;
        Thread.ofVirtual().start(task);
    }

    /** The backup must succeed despite the fault. */
    void await() throws IOException, InterruptedException {
        try {
            running.get();
        } catch (ExecutionException e) {
            throw new IOException("the backup failed", e.getCause());
        }
    }

    /**
     * @param topic its history must have the final log
     */
    void restoreAndCheck(RecordedTopic topic, CheckResult result)
            throws IOException, InterruptedException {
        for (Node each : cluster.nodes()) {
            each.signal("KILL");
        }
        for (Node each : cluster.nodes()) {
            FaultCluster.await(each.name() + " to exit", () -> each.handle().isEmpty());
            ExternalCommand.run("rm", "-rf", each.data().toString());
        }
        cluster.startAll();
        run("restore", target, "--exclude", Monitor.ALERTS_TOPIC);
        List<ReadRecord> restored = topic.readStored();
        Checker.checkReadable(topic.history(), beganNs, restored, result);
        Set<String> committed =
                topic.history().log().stream()
                        .map(ReadRecord::describe)
                        .collect(Collectors.toSet());
        restored.stream()
                .filter(each ->
                        !committed.contains(each.describe())
                                && !topic.history().isPurged(each.partition(), each.offset()))
                .forEach(each ->
                        result.add(
                                Violation.INCOMPLETE,
                                "the restored " + each.describe() + " was not committed",
                                each.atNs()));
        System.err.println("restored " + restored.size() + " records of " + topic.name());
    }

    private String run(String... words) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                home.resolve("taffrail").toString(),
                                "--command-config",
                                clientSettings.toString()));
        command.addAll(List.of(words));
        command.addAll(List.of("-b", cluster.endpoints().bootstrap()));
        return ExternalCommand.run(
                Map.of("TAFFRAIL_BACKUP_KEY", KEY), command.toArray(String[]::new));
    }
}

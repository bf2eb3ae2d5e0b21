package io.taffrail.cli.bench;

import io.taffrail.cli.bench.BenchPhases.Latencies;
import io.taffrail.cli.bench.BenchPhases.Rate;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Seconds;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.command.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code taffrail bench}: measures throughput and latency for a few seconds. */
@Command(
        name = "bench",
        description =
                "Measure throughput and latency with one client on this machine, using"
                        + " a temporary topic.",
        mixinStandardHelpOptions = true)
public final class BenchCommand implements Callable<Integer> {

    private static final int SIZE_BYTES_MAX = 1_000_000;
    private static final long SECONDS_MAX = 3_600;

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();

    @Option(
            names = "--seconds",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            defaultValue = "10",
            description =
                    "How long to produce: half at full speed, and half one record at a"
                            + " time. The records are consumed in between (default:"
                            + " ${DEFAULT-VALUE}).")
    private long seconds = 10;

    @Option(
            names = "--records",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "The maximum number of records (default: ${DEFAULT-VALUE}).")
    private long records = 1_000_000;

    @Option(
            names = "--size",
            paramLabel = "BYTES",
            converter = Units.Bytes.class,
            defaultValue = "1000",
            description =
                    "The size of each value, such as 500 or 10KB (default: ${DEFAULT-VALUE}).")
    private int sizeBytes = 1_000;

    @Option(
            names = "--acks",
            paramLabel = "all|1|0",
            defaultValue = "all",
            description = "The producer's acks setting (default: ${DEFAULT-VALUE}).")
    private String acks = "all";

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            defaultValue = "6",
            description = "The topic's partition count (default: ${DEFAULT-VALUE}).")
    private int partitions = 6;

    @Option(
            names = {"-r", "--replicas"},
            paramLabel = "N",
            description = "The topic's replication factor (default: the cluster's default).")
    private @Nullable Short replicas;

    @Option(
            names = "--dry-run",
            description = "Show the benchmark's parameters without running it.")
    private boolean dryRun;

    @Override
    public Integer call() throws ExecutionException, InterruptedException {
        check();
        String topic = "taffrail-bench-" + UUID.randomUUID();
        try (Admin admin = cluster.admin()) {
            var wanted =
                    new NewTopic(topic, Optional.of(partitions), Optional.ofNullable(replicas));
            if (dryRun) {
                admin.createTopics(List.of(wanted), new CreateTopicsOptions().validateOnly(true))
                        .all()
                        .get();
                report(null, null, null, 0);
                return 0;
            }
            var created = admin.createTopics(List.of(wanted));
            created.all().get();
            // Delete the topic on Ctrl-C too.
            var onInterruption = new Thread(() -> delete(topic), "cleanup");
            Runtime.getRuntime().addShutdownHook(onInterruption);
            try {
                measure(topic, created.replicationFactor(topic).get());
            } finally {
                if (tryRemoveHook(onInterruption)) {
                    delete(topic);
                }
            }
        }
        return 0;
    }

    /**
     * Removes the hook. Returns false if the shutdown has begun, in which case the hook cleans up.
     */
    private static boolean tryRemoveHook(Thread onInterruption) {
        try {
            return Runtime.getRuntime().removeShutdownHook(onInterruption);
        } catch (IllegalStateException itIsRunning) {
            return false;
        }
    }

    private void delete(String topic) {
        try (Admin admin = cluster.admin()) {
            admin.deleteTopics(List.of(topic)).all().get();
        } catch (ExecutionException | InterruptedException e) {
            System.err.println("taffrail: Cannot delete topic " + topic + ": " + e.getMessage());
        }
    }

    private void check() {
        if (seconds < 1 || seconds > SECONDS_MAX) {
            throw new CommandFailure("--seconds " + seconds + " is out of range. Use 1 to 3600.");
        }
        if (sizeBytes < 0 || sizeBytes > SIZE_BYTES_MAX) {
            throw new CommandFailure(
                    "--size "
                            + sizeBytes
                            + " is out of range. Use 0 to 1000000; larger records exceed the"
                            + " default max.message.bytes.");
        }
    }

    private void measure(String topic, int copies) throws ExecutionException, InterruptedException {
        Properties connection = cluster.properties();
        var load = new BenchPhases(connection, topic, partitions, sizeBytes);
        long halfNs = TimeUnit.SECONDS.toNanos(seconds) / 2;
        Rate produced = load.produce(acks, records, halfNs);
        Rate consumed = load.consume(produced.records());
        Latencies latencies = load.oneByOne(acks, halfNs);
        report(produced, consumed, latencies, copies);
        if (consumed.records() < produced.records()) {
            throw new CommandFailure(
                    "Only %d of %d records were consumed within 30 s."
                            .formatted(consumed.records(), produced.records()));
        }
    }

    private void report(
            @Nullable Rate produced,
            @Nullable Rate consumed,
            @Nullable Latencies latencies,
            int copies) {
        if (output.isJson()) {
            Output.json(json(produced, consumed, latencies, copies));
            return;
        }
        System.out.printf(
                "%s records of %d random bytes, uncompressed, acks=%s, %d partitions, %s; one client, on this machine%n",
                produced == null ? "up to " + records : Long.toString(produced.records()),
                sizeBytes,
                acks,
                partitions,
                copies == 0 ? "the default replication factor" : copies(copies));
        if (produced == null || consumed == null || latencies == null) {
            System.out.println(
                    "would produce for "
                            + seconds
                            + " s and consume the records once; nothing was run");
            return;
        }
        print("produce", produced);
        print("consume", consumed);
        print("acknowledged", latencies.acknowledged());
        print("received", latencies.received());
    }

    private static String copies(int copies) {
        return copies == 1 ? "1 replica" : copies + " replicas";
    }

    private static void print(String what, Rate rate) {
        System.out.printf(
                "%-13s %.0f records/s, %.1f MB/s (%d in %.1f s, at full speed)%n",
                what + ":",
                rate.recordsPerS(),
                rate.megabytesPerS(),
                rate.records(),
                rate.ns() / 1e9);
    }

    private static void print(String what, Quantiles times) {
        System.out.printf(
                "%-13s p50 %.2f ms, p99 %.2f ms, max %.2f ms (%d records, one at a time)%n",
                what + ":", times.ms(0.5), times.ms(0.99), times.ms(1), times.size());
    }

    private LinkedHashMap<String, @Nullable Object> json(
            @Nullable Rate produced,
            @Nullable Rate consumed,
            @Nullable Latencies latencies,
            int copies) {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("dry_run", dryRun);
        json.put("size_bytes", sizeBytes);
        json.put("acks", acks);
        json.put("partitions", partitions);
        Number reported = replicas;
        if (copies > 0) {
            reported = copies;
        }
        json.put("replicas", reported);
        json.put("produce", produced == null ? null : json(produced));
        json.put("consume", consumed == null ? null : json(consumed));
        json.put("acknowledged", latencies == null ? null : json(latencies.acknowledged()));
        json.put("received", latencies == null ? null : json(latencies.received()));
        return json;
    }

    private static LinkedHashMap<String, Object> json(Rate rate) {
        var json = new LinkedHashMap<String, Object>();
        json.put("records", rate.records());
        json.put("seconds", rate.ns() / 1e9);
        json.put("records_per_s", rate.recordsPerS());
        json.put("megabytes_per_s", rate.megabytesPerS());
        return json;
    }

    private static LinkedHashMap<String, Object> json(Quantiles times) {
        var json = new LinkedHashMap<String, Object>();
        json.put("records", times.size());
        json.put("p50_ms", times.ms(0.5));
        json.put("p99_ms", times.ms(0.99));
        json.put("max_ms", times.ms(1));
        return json;
    }
}

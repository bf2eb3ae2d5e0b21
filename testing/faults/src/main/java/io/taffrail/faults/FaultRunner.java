package io.taffrail.faults;

import static java.util.Objects.requireNonNullElse;

import io.taffrail.faults.Fault.Trait;
import io.taffrail.faults.FaultCluster.Layout;
import io.taffrail.faults.FaultTable.Load;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code bench/faults}. It repeats each fault, several times per load, on a reused
 * cluster, and prints one Markdown row per fault. With {@code --mix}, different faults share one
 * load, and with {@code --life} they are part of a {@link Life}. If a history has a violation or
 * the cluster does not recover, the cluster is stopped and its directories are kept, the next load
 * gets a new cluster, and the exit status is 1.
 */
public final class FaultRunner {

    private static final int SECONDS = 60;
    private static final int BROKERS = 3;
    private static final int RATE = 20;
    private static final int LOG_RATE = 100;

    /** The clients that may be idle for a week: their ids can expire without a fatal error. */
    private static final String LIFE_WORKLOAD =
            "transactions,websocket,queue,webhook,deferred-sync,librdkafka-producer,mirror";

    private final Path home;
    private final Path data;
    private final int port;
    private final Layout layout;
    private final boolean isLife;
    private final int runs;
    private final int perLoad;
    private final int seconds;
    private final long seed;
    private final RecordedLoad.Options workload;
    private final String fileSystem;
    private final String backupTarget;
    private final @Nullable Path keyStore;
    private @Nullable FaultCluster current;
    private FaultCluster.@Nullable Shape currentShape;
    private int clusters;
    private boolean hasFailed;

    FaultRunner(FaultOptions options) throws IOException, InterruptedException {
        this.home = options.home.toAbsolutePath();
        this.data = options.data.toAbsolutePath().normalize();
        this.port = options.port;
        this.runs = options.runs;
        this.perLoad = options.rounds;
        this.isLife = options.life != null;
        this.seconds = requireNonNullElse(options.seconds, isLife ? 0 : SECONDS);
        this.seed = options.seed;
        Set<Feature> features =
                Feature.parse(requireNonNullElse(options.workload, isLife ? LIFE_WORKLOAD : "all"));
        this.workload =
                new RecordedLoad.Options(
                        features,
                        requireNonNullElse(options.rate, features.isEmpty() ? LOG_RATE : RATE));
        this.fileSystem = Disks.requireSupported(options.fileSystem);
        this.backupTarget = options.backup;
        String layoutName = options.layout;
        this.layout =
                switch (layoutName) {
                    case "separate" -> Layout.SEPARATE;
                    case "joined" -> Layout.JOINED;
                    default ->
                            throw new IllegalArgumentException(
                                    "--layout "
                                            + layoutName
                                            + " is invalid: use separate or joined");
                };
        String tls = options.tls;
        if ((isLife || layout == Layout.JOINED) && !(tls.equals("off") && backupTarget.isEmpty())) {
            throw new IllegalArgumentException(
                    "--life and --layout joined support neither --tls nor --backup");
        }
        this.keyStore =
                switch (tls) {
                    case "on" -> NodeSettings.createKeyStore(data);
                    case "off" -> null;
                    default ->
                            throw new IllegalArgumentException(
                                    "--tls " + tls + " is invalid: use on or off");
                };
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        var options = FaultOptions.parse(args);
        var runner = new FaultRunner(options);
        // The nodes stop when this process exits.
        Runtime.getRuntime().addShutdownHook(new Thread(runner::stopCluster));
        System.err.println("repeat this run with --seed " + runner.seed);
        if (runner.isLife) {
            runner.runLife(options);
        } else {
            runner.runFaults(options);
        }
        // Interrupted clients may have left threads that wait for their timeouts.
        System.exit(runner.hasFailed ? 1 : 0);
    }

    private void runLife(FaultOptions options) throws IOException, InterruptedException {
        List<Fault> loaded = select(requireNonNullElse(options.mix, "life"));
        List<Fault> quiet = select(options.quiet);
        resolveNamesFor(loaded, quiet);
        List<Fault> schedule =
                Life.schedule(
                        requireNonNullElse(options.life, 0),
                        FaultCatalog.mix(loaded, runs, seed),
                        FaultCatalog.mix(quiet, runs, seed + 1));
        run("life", schedule, 1);
    }

    private void resolveNamesFor(List<Fault> some, List<Fault> others) {
        if (Stream.concat(some.stream(), others.stream()).anyMatch(Fault::needsNamespaces)) {
            Namespaces.resolveFrom(data.resolve(FaultCluster.HOSTS));
        }
    }

    private void runFaults(FaultOptions options) throws IOException, InterruptedException {
        String mix = requireNonNullElse(options.mix, "");
        List<Fault> mixed = select(mix);
        List<Fault> separate =
                select(requireNonNullElse(options.fault, mix.isEmpty() ? "all" : ""));
        if (mixed.isEmpty() && separate.isEmpty()) {
            throw new IllegalArgumentException(
                    "none of the selected faults can run: select others");
        }
        resolveNamesFor(mixed, separate);
        System.out.println(FaultTable.head());
        if (!mixed.isEmpty()) {
            List<Fault> schedule = FaultCatalog.mix(mixed, runs, seed);
            System.out.println(
                    FaultTable.row("mix", mix, run("mix", schedule, 1).stream().toList()));
        }
        // Sorted so that consecutive faults can share a cluster.
        separate.sort(Comparator.comparing(Fault::needsNamespaces).thenComparing(Fault::isMoving));
        for (Fault each : separate) {
            System.out.println(FaultTable.row(each.name(), each.on(), run(each)));
        }
    }

    /** The named faults, without those that cannot run here. */
    private List<Fault> select(String names) {
        Map<String, Fault> wanted = new LinkedHashMap<>();
        for (String name : names.isEmpty() ? new String[0] : names.split(",")) {
            List<Fault> found = Fault.named(name);
            if (found.isEmpty()) {
                throw new IllegalArgumentException(
                        "there is no fault "
                                + name
                                + ": use all, processes, network, features, life, lost-node or some of these, each also with"
                                + " +moves at its end: "
                                + FaultCatalog.all().stream().map(Fault::name).toList());
            }
            found.stream().filter(this::canRun).forEach(each -> wanted.put(each.name(), each));
        }
        return new ArrayList<>(wanted.values());
    }

    private boolean canRun(Fault fault) {
        if (fault.has(Trait.NEEDS_ROOT) && !hasPrivileges(fault)) {
            System.err.println(
                    fault.name() + " is skipped: it needs root, and for disks loop devices");
            return false;
        }
        if (fault.has(Trait.NEEDS_PLAINTEXT) && keyStore != null) {
            System.err.println(fault.name() + " is skipped: it needs --tls off");
            return false;
        }
        if (fault.has(Trait.NEEDS_JOINED) && layout != Layout.JOINED) {
            System.err.println(fault.name() + " is skipped: it needs --layout joined");
            return false;
        }
        if ((isLife || layout == Layout.JOINED) && !FaultCatalog.isOrdinary(fault)) {
            System.err.println(
                    fault.name() + " is skipped: it is not in the set life or lost-node");
            return false;
        }
        return true;
    }

    private static boolean hasPrivileges(Fault fault) {
        return fault.needsNamespaces()
                ? "root".equals(System.getProperty("user.name"))
                : Disks.areAvailable();
    }

    private List<Load> run(Fault fault) throws IOException, InterruptedException {
        List<Load> all = new ArrayList<>();
        int first = 1;
        for (int count : Round.distribute(runs, fault.has(Trait.ONCE) ? 1 : perLoad)) {
            run(fault.name(), Collections.nCopies(count, fault), first).ifPresent(all::add);
            first += count;
        }
        return all;
    }

    private Optional<Load> run(String name, List<Fault> schedule, int first)
            throws IOException, InterruptedException {
        FaultCluster cluster =
                cluster(
                        new FaultCluster.Shape(
                                layout,
                                schedule.stream().anyMatch(Fault::needsNamespaces),
                                schedule.stream().anyMatch(Fault::isMoving) ? BROKERS + 1 : BROKERS,
                                schedule.stream().anyMatch(each -> each.has(Trait.ADDS_BROKER))));
        Load load;
        try (var disks = new Disks(cluster, fileSystem);
                var standby =
                        workload.features().contains(Feature.MIRROR)
                                ? new Standby(cluster, home, port, keyStore)
                                : null) {
            if (isLife) {
                Life.start(cluster, disks);
            }
            var backups =
                    backupTarget.isEmpty()
                            ? null
                            : new Backups(cluster, home, backupTarget, keyStore);
            load =
                    new FaultLoad(cluster, name, disks, workload, backups, standby, first, seed)
                            .run(schedule, seconds);
        } catch (IllegalStateException | IOException | KafkaException e) {
            System.err.println(name + ", " + e.getMessage());
            keepForDiagnosis(cluster);
            return Optional.empty();
        }
        System.err.printf(
                "%s, rounds %d to %d: %s, %d operations%n",
                name, first, first + schedule.size() - 1, load.result(), load.operations());
        if (!load.result().isClean()) {
            keepForDiagnosis(cluster);
        }
        return Optional.of(load);
    }

    private FaultCluster cluster(FaultCluster.Shape shape)
            throws IOException, InterruptedException {
        FaultCluster present = current;
        // A spare broker joins only once.
        if (present != null && shape.equals(currentShape) && !shape.hasSpare()) {
            return present;
        }
        stopCluster();
        Path directory =
                data.resolve((shape.usesNamespaces() ? "apart-" : "together-") + ++clusters);
        var fresh = new FaultCluster(home, directory, port, shape, keyStore);
        current = fresh;
        currentShape = shape;
        if (!isLife) {
            fresh.startAll();
        }
        return fresh;
    }

    private void keepForDiagnosis(FaultCluster cluster) {
        hasFailed = true;
        System.err.println("the nodes stay as they were in " + cluster.directory());
        stopCluster();
    }

    /** Stops the cluster. The next load gets a new one. */
    private synchronized void stopCluster() {
        FaultCluster present = current;
        if (present != null) {
            present.close();
            current = null;
        }
    }
}

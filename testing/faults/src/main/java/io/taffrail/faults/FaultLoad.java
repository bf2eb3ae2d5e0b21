package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Finding;
import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.Fault.Trait;
import io.taffrail.faults.FaultTable.Load;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * One recorded load, under which faults are injected one after the other. The cluster recovers from
 * each before the next. The history is checked at the end.
 */
final class FaultLoad {

    private static final int BALLAST_KB = 3_000;

    private final FaultCluster cluster;
    private final String name;
    private final Disks disks;
    private final RecordedLoad load;
    private final @Nullable Backups backups;
    private final @Nullable Standby standby;
    private final long seed;
    private final int first;
    private final AcknowledgedTopics createdTopics;
    private final AdministrativeChanges changes;
    private final List<Round> rounds = new ArrayList<>();
    private final List<Interval> outages = new ArrayList<>();

    /**
     * @param first the number of the first round
     * @param seed the base from which each round derives its seed
     */
    FaultLoad(
            FaultCluster cluster,
            String name,
            Disks disks,
            RecordedLoad.Options options,
            @Nullable Backups backups,
            @Nullable Standby standby,
            int first,
            long seed)
            throws IOException, InterruptedException {
        String topic = "faults-" + name.replace('+', '-') + "-" + first;
        this.cluster = cluster;
        this.name = name;
        this.disks = disks;
        this.backups = backups;
        this.standby = standby;
        this.seed = seed;
        this.first = first;
        this.load = new RecordedLoad(cluster, topic, options);
        this.createdTopics = new AcknowledgedTopics(cluster.topics(), "promised-" + topic);
        this.changes =
                new AdministrativeChanges(
                        cluster.topics(),
                        topic,
                        RecordedLoad.PARTITIONS,
                        createdTopics,
                        cluster.nodes("broker").stream().map(Node::number).toList(),
                        new SplittableRandom(seed + first));
    }

    /**
     * @param schedule the fault of each round
     * @param seconds the minimum duration of all rounds together
     */
    Load run(List<Fault> schedule, int seconds) throws IOException, InterruptedException {
        List<Fault> faults = schedule.stream().distinct().toList();
        try (load) {
            for (Fault each : faults) {
                each.prepare().run(context(seed));
            }
            load.start(faults.stream().anyMatch(each -> each.has(Trait.BALLAST)) ? BALLAST_KB : 0);
            if (standby != null) {
                standby.start(load.topic(), load.table(), load.result());
            }
            load.checkWritable();
            load.checkResumed();
            for (Fault each : schedule) {
                round(each, first + rounds.size(), seconds / schedule.size());
            }
            load.stopAndCheck(outages, lastingAlerts());
            if (standby != null) {
                standby.checkAndStop(load.result());
            }
            if (backups != null && load.result().isClean()) {
                checkExits(false);
                load.restoreAndCheck(backups);
            }
        } catch (IOException | IllegalStateException | KafkaException e) {
            changes.abandon();
            load.result()
                    .add(
                            Violation.INCOMPLETE,
                            e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause()),
                            System.nanoTime());
        }
        checkExits(false);
        Load outcome = report();
        if (outcome.result().isClean()) {
            for (Fault each : faults) {
                each.cleanUp().run(context(seed));
            }
            cluster.startAll();
            createdTopics.deleteAll();
            load.deleteTopics();
        }
        return outcome;
    }

    /**
     * Stray logs wait for an operator, and repeated rebalances are reported for six minutes. The
     * run does not control how full the machine's own disk is.
     */
    private Set<String> lastingAlerts() {
        return cluster.nodes("broker").stream().allMatch(disks::hasOwnDisk)
                ? Set.of("stray_logs", "group_rebalances")
                : Set.of("stray_logs", "group_rebalances", "disk_almost_full");
    }

    private FaultContext context(long seed) {
        return FaultContext.of(cluster, load, disks, createdTopics, new SplittableRandom(seed));
    }

    private void round(Fault fault, int number, int seconds)
            throws IOException, InterruptedException {
        FaultContext context = context(seed + number);
        long fromNs = System.nanoTime();
        String roles = fault.name() + "; " + context.roles();
        rounds.add(new Round(number, seed + number, roles, fromNs, Long.MAX_VALUE));
        if (fault.isMoving()) {
            changes.begin();
        }
        if (backups != null) {
            backups.begin();
        }
        fault.inject().run(context);
        checkExits(fault.has(Trait.MAY_EXIT));
        for (Node each : cluster.nodes()) {
            each.start();
        }
        if (fault.isMoving()) {
            changes.stopAndWait();
        }
        cluster.awaitHealthy();
        createdTopics.requireKept();
        if (backups != null) {
            backups.await();
        }
        System.err.printf(
                "%s, %s: healthy after %d ms%n",
                name, rounds.getLast(), (System.nanoTime() - fromNs) / 1_000_000);
        load.checkWritable();
        if (!fault.has(Trait.SPARES_GATEWAYS) || cluster.activeController().has("gateway")) {
            outages.add(Interval.since(fromNs));
        }
        load.checkResumed();
        if (standby != null) {
            standby.afterRound(number, load.result());
        }
        Clients.sleep(fromNs + seconds * 1_000_000_000L - System.nanoTime());
        rounds.set(
                rounds.size() - 1,
                new Round(number, seed + number, roles, fromNs, System.nanoTime()));
    }

    private void checkExits(boolean areExpected) {
        for (Node each : cluster.nodes()) {
            if (each.takeUnrequestedExit() && !areExpected) {
                load.result()
                        .add(
                                Violation.EXITED,
                                each.name() + " exited by itself: see its log",
                                System.nanoTime());
            }
        }
    }

    private Load report() throws IOException {
        System.err.printf(
                "%s: %s, uploaded objects of records: %d%n",
                name, load.summary(), cluster.countObjects("records-"));
        List<Round> completed =
                rounds.stream().filter(each -> each.toNs() != Long.MAX_VALUE).toList();
        Load outcome = Load.of(load.topic().history().ofClients(false), load.result(), completed);
        for (int i = 0; i < completed.size(); i++) {
            System.err.printf(
                    "%s, round %d: longest gaps: %s%n",
                    name, completed.get(i).number(), outcome.gaps().get(i));
        }
        for (Finding each : load.result().findings()) {
            System.err.printf(
                    "%s, %s: %s%n",
                    name,
                    Round.at(rounds, each.atNs())
                            .map(Round::toString)
                            .orElse("before or after the rounds"),
                    each);
        }
        // A failed write loses no acknowledged record, but the client should have been served.
        if (!load.result().isClean() || outcome.notOk() > 0) {
            load.writeHistories();
            System.err.println("the clients' histories are in " + cluster.directory());
        }
        return outcome;
    }
}

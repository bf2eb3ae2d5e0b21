package io.taffrail.bench.faults;

import io.taffrail.bench.faults.CheckResult.Finding;
import io.taffrail.bench.faults.FaultTable.Load;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.kafka.common.KafkaException;

/**
 * One topic and one recorded load on it, under which a fault is done some times; each time the
 * cluster is whole again before the next. The history is judged once, at the end.
 */
final class FaultLoad {

    private static final int PARTITIONS = 2;
    private static final int WARM_UP_S = 3;
    private static final int BALLAST_KB = 3_000;

    private final FaultCluster cluster;
    private final Fault fault;
    private final Disks disks;
    private final String topic;
    private final AcknowledgedTopics promises;
    private final AdministrativeChanges changes;
    private final List<Round> rounds = new ArrayList<>();

    /**
     * @param seed of what operators do meanwhile
     */
    FaultLoad(FaultCluster cluster, Fault fault, Disks disks, int number, long seed) {
        this.cluster = cluster;
        this.fault = fault;
        this.disks = disks;
        this.topic = "faults-" + fault.name().replace('+', '-') + "-" + number;
        this.promises = new AcknowledgedTopics(cluster.topics(), "promised-" + topic);
        this.changes =
                new AdministrativeChanges(
                        cluster.topics(),
                        topic,
                        PARTITIONS,
                        promises,
                        cluster.nodes("broker").stream().map(Node::number).toList(),
                        new SplittableRandom(seed));
    }

    /**
     * @param first number of the first round
     * @param count of rounds
     * @param seed from which each round has its own
     * @param seconds that all rounds take at least
     */
    Load run(int first, int count, long seed, int seconds)
            throws IOException, InterruptedException {
        cluster.topics().create(topic, PARTITIONS);
        cluster.topics().awaitInSync(topic);
        var http = new HttpLoad(cluster.bootstrap(), cluster.gateways(), topic);
        http.createTopics(cluster.topics());
        fault.prepare().run(context(seed));
        var load = new RecordedLoad(cluster.bootstrap(), cluster.gateways(), topic, PARTITIONS);
        if (fault.hasBallast()) {
            load.fill(BALLAST_KB);
        }
        load.start();
        http.start();
        Load judged;
        try {
            context(seed).rest(WARM_UP_S);
            for (int i = 0; i < count; i++) {
                rounds.add(round(first + i, seed + first + i, seconds / count));
            }
            judged = judge(load.stop(), http);
        } catch (IOException | IllegalStateException | KafkaException e) {
            load.abandon();
            http.abandon();
            changes.abandon();
            throw e;
        }
        if (judged.result().isClean()) {
            fault.tidy().run(context(seed));
            cluster.startAll();
            promises.tidy();
            cluster.topics().delete(topic);
            http.deleteTopics(cluster.topics());
        }
        return judged;
    }

    private FaultContext context(long seed) {
        return FaultContext.of(cluster, topic, disks, promises, new SplittableRandom(seed));
    }

    private Round round(int number, long seed, int seconds)
            throws IOException, InterruptedException {
        FaultContext context = context(seed);
        long fromNs = System.nanoTime();
        var begun = new Round(number, seed, context.roles(), fromNs, Long.MAX_VALUE);
        try {
            if (fault.isMoving()) {
                changes.begin();
            }
            fault.harm().run(context);
            for (Node each : cluster.nodes()) {
                each.start(Map.of());
            }
            if (fault.isMoving()) {
                changes.settle();
            }
            cluster.awaitWhole();
            promises.requireKept();
        } catch (IOException | IllegalStateException | KafkaException e) {
            throw new IllegalStateException(begun + ": " + e.getMessage(), e);
        }
        long wholeNs = System.nanoTime();
        long leftS = seconds - (wholeNs - fromNs) / 1_000_000_000;
        context.rest((int) Math.max(WARM_UP_S, leftS));
        System.err.printf(
                "%s, %s: whole after %d ms%n", fault.name(), begun, (wholeNs - fromNs) / 1_000_000);
        return new Round(number, seed, context.roles(), fromNs, System.nanoTime());
    }

    private Load judge(History history, HttpLoad http) throws IOException, InterruptedException {
        CheckResult result = Checker.judge(history);
        http.stopAndCheck(result);
        System.err.printf("%s, HTTP clients: %s%n", fault.name(), http.outcomes());
        Load load = Load.of(history, result, rounds);
        for (int i = 0; i < rounds.size(); i++) {
            System.err.printf(
                    "%s, round %d: longest gaps: %s%n",
                    fault.name(), rounds.get(i).number(), load.gaps().get(i));
        }
        for (Finding each : result.findings()) {
            System.err.printf(
                    "%s, %s: %s%n",
                    fault.name(),
                    Round.at(rounds, each.atNs())
                            .map(Round::toString)
                            .orElse("before or after the rounds"),
                    each);
        }
        // No acknowledged record is missing, but the client should have been served.
        if (!result.isClean() || load.notOk() > 0) {
            Path file = cluster.directory().resolve(topic + ".history");
            history.write(file);
            http.writeHistories(cluster.directory());
            System.err.println("everything that clients did and saw is in " + file);
        }
        return load;
    }
}

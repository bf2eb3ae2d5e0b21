package io.taffrail.simulation.mirror;

import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.mirror.Mirror;
import io.taffrail.copy.mirror.MirrorOptions;
import io.taffrail.copy.mirror.Promotion;
import io.taffrail.copy.mirror.TopicStatus;
import io.taffrail.copy.mirror.Verification;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Limits;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.simulation.backup.Clients;
import io.taffrail.simulation.backup.Ledger;
import io.taffrail.simulation.backup.Site;
import io.taffrail.simulation.cluster.Violation;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One or two mirrors copy a cluster that has transactions, compacts, purges, applies retention and
 * has its topics recreated. Both clusters have faults, and the commands crash at any step. A topic
 * that is then promoted equals the source's, and one that is not has a true reason.
 */
public final class MirrorSimulation {

    /** The source recreates it while no mirror runs, with more records than before. */
    private static final String REUSED = "reused";

    private static final String INCOMPLETE = "not complete";
    private static final int NEVER = Integer.MAX_VALUE;
    private static final MirrorOptions ALL = options(List.of());

    private final Random random;
    private final Ledger ledger = new Ledger();
    private final Release release;
    private final Limits limits;
    private final int workers;

    /** Whether each command crashes one step later than the one before, instead of at random. */
    private final boolean isSweep;

    /** The topics that cannot be promoted, with the reasons. */
    private final Map<String, String> stopped = new TreeMap<>();

    private final boolean erases;
    private final Site source;
    private final Site target;
    private final TargetTraffic traffic;
    private final KeyedWrites keyed;

    private int sweptSteps;
    private int crashes;
    private int records;
    private int gaps;

    /** What a run has exercised. */
    public record Tally(int crashes, int records, int gaps, Map<String, String> stopped) {}

    public MirrorSimulation(long seed) {
        random = new Random(seed);
        release = Release.values()[(int) (seed % Release.values().length)];
        isSweep = seed % 4 == 3;
        erases = release == Release.TAFFRAIL && seed / Release.values().length % 2 == 1;
        limits = new Limits(1, 200 + random.nextInt(3_000), 0, 0, 10_000, 0, 0, 0);
        workers = 1 + random.nextInt(6);
        source = new Site(random, 3);
        target = new Site(random, 1 + random.nextInt(4), source);
        traffic = new TargetTraffic(target, this::acknowledgedEnd);
        keyed = new KeyedWrites(source);
    }

    private long acknowledgedEnd(PartitionRef copy) {
        TopicImage topic = source.image().topic(copy.topic());
        return topic == null
                ? 0
                : ledger
                        .acknowledgedOffsets(
                                new PartitionRef(topic.id(), topic.name(), copy.number()))
                        .stream()
                        .mapToLong(offset -> offset + 1)
                        .max()
                        .orElse(0);
    }

    private static MirrorOptions options(Collection<String> excluded) {
        return new MirrorOptions(List.of(), List.copyOf(excluded), List.of(), false);
    }

    public Tally run() {
        try (source) {
            step(this::reuseTopicName);
            step(() -> Clients.TOPICS.forEach(clients()::createTopic));
            step(keyed::createTopics);
            mirrorWithFaults();
            step(() ->
                    mirrorUntil(() ->
                            Stream.concat(Clients.TOPICS.stream(), Stream.of(KeyedWrites.TOPIC))
                                    .allMatch(name -> target.image().topic(name) != null)));
            step(this::promoteTooEarly);
            step(this::promote);
            step(this::check);
        }
        return new Tally(crashes, records, gaps, stopped);
    }

    private void step(Runnable task) {
        source.start(task);
        source.join();
    }

    private Clients clients() {
        return new Clients(source, ledger, random);
    }

    private void reuseTopicName() {
        var router = new Router(source.connect(), source.newRun(1_000));
        for (int count : List.of(2, 5)) {
            router.metadata();
            new Administration(router).createTopic(REUSED, 1, 3, Map.of(), false);
            PartitionRef partition =
                    PartitionRef.allOf(
                                    Objects.requireNonNull(router.metadata().image().topic(REUSED)))
                            .getFirst();
            var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
            for (int i = 0; i < count; i++) {
                batch.append(source.clock.nowMs(), new byte[1], new byte[count], List.of());
                new Logs(router).append(partition, batch.build());
            }
            if (count == 2) {
                mirrorUntil(() -> hasRecords(REUSED));
                source.world.controllers().propose(new DeleteTopic(partition.topicId()), _ -> {});
                source.sleeper.sleep(500);
            }
        }
    }

    private boolean hasRecords(String name) {
        TopicImage topic = target.image().topic(name);
        return topic != null && !traffic.isEmpty(PartitionRef.allOf(topic).getFirst());
    }

    private void mirrorWithFaults() {
        int durationMs = 3_000 + random.nextInt(15_000);
        source.injectFaults(durationMs);
        target.injectFaults(random.nextInt(durationMs));
        source.repeat(60, clients()::write);
        source.repeat(100, clients()::transact);
        source.repeat(200, clients()::importRow);
        source.repeat(200, clients()::process);
        source.repeat(400, keyed::write);
        if (erases) {
            source.repeat(3_000, clients()::erase);
        }
        if (release != Release.KAFKA_2_8_WITHOUT_TOPIC_IDS && random.nextInt(3) == 0) {
            source.repeat(12_000, clients()::recreateTopic);
        }
        for (int i = random.nextInt(2); i < 2; i++) {
            source.repeat(
                    isSweep ? 1 : 100 + random.nextInt(4_000),
                    () -> {
                        long untilMs = source.clock.nowMs() + random.nextInt(10_000);
                        mirror(crashStep(1_000), () -> source.clock.nowMs() >= untilMs);
                    });
        }
        source.join();
        target.join();
    }

    private int crashStep(int stepsMax) {
        if (isSweep) {
            return sweptSteps++;
        }
        return random.nextBoolean() ? random.nextInt(stepsMax) : NEVER;
    }

    private void mirrorUntil(BooleanSupplier isDone) {
        long untilMs = source.clock.nowMs() + 60_000;
        while (!isDone.getAsBoolean()) {
            Violation.require(
                    source.clock.nowMs() < untilMs,
                    "the mirror does not advance in healthy clusters");
            mirror(crashStep(100), () -> isDone.getAsBoolean() || source.clock.nowMs() >= untilMs);
        }
    }

    /** Runs a mirror until the condition holds, and then stops or kills it. */
    private void mirror(int crashStep, BooleanSupplier isDone) {
        attempt(
                crashStep,
                command -> {
                    var mirror =
                            new Mirror(
                                    command.source,
                                    command.target,
                                    ALL,
                                    workers,
                                    command.run,
                                    _ -> {});
                    source.sleeper.start(() -> {
                        while (!isDone.getAsBoolean() && !command.isKilled()) {
                            source.sleeper.sleep(50);
                        }
                        if (random.nextBoolean()) {
                            command.kill();
                        }
                        mirror.stop();
                    });
                    mirror.run();
                });
    }

    /** Returns null for a success, an empty text for a crash, and otherwise the error. */
    private @Nullable String attempt(int crashStep, Consumer<SimCommand> action) {
        var command =
                new SimCommand(
                        source,
                        release.of(source),
                        traffic.watch(Release.TAFFRAIL.of(target)),
                        limits,
                        new Random(random.nextLong()),
                        crashStep);
        try {
            action.accept(command);
            return null;
        } catch (SimCommand.Crash e) {
            crashes++;
            return "";
        } catch (CopyException e) {
            return e.getMessage();
        } finally {
            command.kill();
        }
    }

    private @Nullable String promote(MirrorOptions options, int crashStep, long idleMs) {
        return attempt(
                crashStep,
                command ->
                        new Promotion(command.source, command.target, options, command.run, _ -> {})
                                .promote(idleMs, workers, false));
    }

    private void promoteTooEarly() {
        var isWriting = new AtomicBoolean(true);
        // Transactions time out. If clients write meanwhile, tombstones expire without a mirror.
        boolean isBusy = random.nextInt(3) == 0;
        source.sleeper.sleep(isBusy ? 0 : 6_000);
        Clients writer = clients();
        source.start(() -> {
            while (isWriting.get()) {
                writer.process();
                writer.write();
                source.sleeper.sleep(30);
            }
        });
        source.sleeper.sleep(isBusy ? 6_000 : 0);
        var busy = new MirrorOptions(List.of(Clients.REPARTITION), List.of(), List.of(), false);
        Violation.require(
                promote(busy, NEVER, 2_000) != null, "a topic was promoted while it was written");
        isWriting.set(false);
    }

    private void promote() {
        var isPromoted = new AtomicBoolean();
        keyed.writeWithClaim();
        if (random.nextBoolean()) {
            source.start(() -> mirror(NEVER, isPromoted::get));
        }
        sweptSteps = 0;
        for (int failures = 0; !isPromoted.get(); ) {
            String failure = promote(options(stopped.keySet()), crashStep(200), 0);
            isPromoted.set(failure == null);
            if (failure != null && !failure.isEmpty() && !excludeStopped(failure)) {
                Violation.require(
                        ++failures < 4, "a promotion fails in healthy clusters: " + failure);
                source.sleeper.sleep(2_000);
            }
        }
    }

    private boolean excludeStopped(String failure) {
        int before = stopped.size();
        if (failure.contains(INCOMPLETE)) {
            failure.lines()
                    .skip(1)
                    .map(String::strip)
                    .filter(line -> line.contains("Delete"))
                    .forEach(line ->
                            stopped.put(
                                    line.replaceFirst("[-:].*", ""),
                                    line.replaceFirst(".*?: ", "")));
        }
        return stopped.size() > before;
    }

    private void check() {
        Violation.require(
                stopped.containsKey(REUSED), "a topic was continued with the records of another");
        Map<String, TopicStatus> statuses =
                TopicStatus.read(target.connect(), ALL, target.newRun(1_000)).stream()
                        .collect(Collectors.toMap(TopicStatus::topic, each -> each));
        for (String name : Clients.TOPICS) {
            TopicImage original = Objects.requireNonNull(source.image().topic(name));
            TopicImage copy = Objects.requireNonNull(target.image().topic(name));
            String reason = stopped.get(name);
            Violation.require(
                    MirrorConfigs.isMirrored(target.image(), name) == (reason != null),
                    "a promotion has left out " + name);
            if (reason != null) {
                checkReason(original, copy, reason);
                continue;
            }
            Violation.require(
                    original.partitions().size() == copy.partitions().size(),
                    name + " has other partitions");
            for (int i = 0; i < original.partitions().size(); i++) {
                PartitionRef from = PartitionRef.allOf(original).get(i);
                PartitionRef to = PartitionRef.allOf(copy).get(i);
                checkEqual(from, to);
                checkGap(
                        from,
                        to,
                        Objects.requireNonNull(statuses.get(name)).partitions().get(i).problem());
            }
        }
        if (release == Release.TAFFRAIL) {
            keyed.requireAllIn(traffic.copiedKeys());
        }
        checkVerification();
    }

    private void checkReason(TopicImage original, TopicImage copy, String reason) {
        String origin =
                target.image()
                        .configs(ConfigResource.topic(copy.name()))
                        .getOrDefault(MirrorConfigs.SOURCE, "");
        boolean isRecreated = !origin.endsWith("/") && !origin.endsWith(original.id().toString());
        if (!(isRecreated || (Clients.isCompacted(copy.name()) && reason.contains("tombstone")))) {
            throw new Violation("%s was stopped without a cause: %s", copy.name(), reason);
        }
        for (PartitionRef partition :
                isRecreated ? PartitionRef.allOf(copy) : List.<PartitionRef>of()) {
            for (Contents.Entry entry : Contents.of(target, partition).records().values()) {
                Violation.require(
                        origin.endsWith(ledger.partitionOf(entry.number()).topicId().toString()),
                        partition + " has records of another topic");
            }
        }
    }

    private void checkEqual(PartitionRef from, PartitionRef to) {
        Contents copy = Contents.of(target, to);
        Contents original = Contents.of(source, from);
        boolean expires =
                "3000"
                        .equals(
                                source.image()
                                        .configs(ConfigResource.topic(from.topic()))
                                        .get(TopicConfigs.RETENTION_MS));
        if (copy.endOffset() != original.endOffset()
                || (!expires && copy.startOffset() != original.startOffset())) {
            throw new Violation(
                    "%s has the offsets %d to %d instead of %d to %d",
                    to,
                    copy.startOffset(),
                    copy.endOffset(),
                    original.startOffset(),
                    original.endOffset());
        }
        long fromOffset = Math.max(copy.startOffset(), original.startOffset());
        var expected = original.lasting(fromOffset, Clients.isCompacted(from.topic()));
        var found = copy.lasting(fromOffset, Clients.isCompacted(from.topic()));
        if (!found.equals(expected)) {
            throw new Violation(
                    "%s has records at %s instead of %s, or other ones",
                    to, found.keySet(), expected.keySet());
        }
        records += found.size();
        if (copy.committed() != Math.min(original.committed(), original.endOffset())) {
            throw new Violation(
                    "the group is at %d of %s instead of %d",
                    copy.committed(), to, original.committed());
        }
        // The simulated queue is not registered at a coordinator, so Kafka's API does not list it.
        if (release == Release.TAFFRAIL
                && !Objects.equals(
                        copy.unfinished(found.keySet()), original.unfinished(found.keySet()))) {
            throw new Violation(
                    "the queue starts at %d of %s instead of %d",
                    copy.queued(), to, original.queued());
        }
    }

    private void checkGap(PartitionRef from, PartitionRef to, @Nullable String problem) {
        gaps += "gap".equals(problem) ? 1 : 0;
        List<Long> skipped = traffic.skipped(to, ledger.acknowledgedOffsets(from));
        if (from.topic().equals(Clients.EVENTS) && !skipped.isEmpty() && !"gap".equals(problem)) {
            throw new Violation("the offsets %s of %s were skipped silently", skipped, to);
        }
    }

    private void checkVerification() {
        String failure =
                attempt(
                        NEVER,
                        command -> {
                            for (Verification.Result result :
                                    new Verification(
                                                    command.source,
                                                    command.target,
                                                    ALL,
                                                    command.run,
                                                    _ -> {})
                                            .verify()) {
                                if (result.problems().isEmpty()
                                        == stopped.containsKey(result.topic())) {
                                    throw new Violation("the verification is wrong: %s", result);
                                }
                            }
                        });
        Violation.require(failure == null, "the verification fails: " + failure);
    }
}

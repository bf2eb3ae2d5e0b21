package io.taffrail.broker.hold;

import io.taffrail.broker.partition.ExpiredRecords;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.queue.Queues;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.HeldRecordsResponse.Cause;
import io.taffrail.protocol.wire.HeldRecordsResponse.Held;
import io.taffrail.protocol.wire.QueueKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the expired records of one topic that all its groups and queues have finished. One check
 * runs at a time, and each step begins when the previous one has ended.
 *
 * <p>A rejected record is in its queue until its dead letter is written, so queues are read before
 * dead letters. Committed offsets are read last, because nothing reports that one has moved back.
 */
final class TopicHold {

    private static final Logger LOG = LoggerFactory.getLogger(TopicHold.class);

    /** Their states share a connection with the acknowledgements of workers. */
    private static final int QUEUES_AT_ONCE = 64;

    /** More requests could time out, which would keep the records. */
    private static final int GROUPS_AT_ONCE = 16;

    /**
     * One partition in one check.
     *
     * @param positions by group; only those that the check needs
     * @param firstLetter among the topic's own dead letters
     */
    private record Candidate(
            ExpiredRecords expired,
            Map<String, HoldPosition> positions,
            CompletableFuture<Optional<WaitingLetter.Found>> firstLetter) {
        PartitionId id() {
            return expired.partition().id();
        }

        HoldPosition of(String group) {
            return Objects.requireNonNull(positions.get(group));
        }

        CompletableFuture<Void> onLoop(Runnable task) {
            return CompletableFuture.runAsync(task, expired.partition().loop()::execute);
        }
    }

    private record ScanKey(String group, PartitionId letters) {}

    private record Scan(DeadLetterScan state, PartitionId letters, long endOffset) {}

    @FunctionalInterface
    private interface Step {
        CompletableFuture<Void> run(String group, List<Candidate> asked);
    }

    final RetentionHold hold;
    private final Set<String> listedGroups;
    private final UUID topicId;
    private final Queues queues;
    private final HoldSources sources;
    private final DeadLetterReader reader;
    private final Executor worker;
    private final Map<PartitionId, List<Held>> held = new ConcurrentHashMap<>();

    /** The partitions in which every group had a position. */
    private final Set<PartitionId> located = ConcurrentHashMap.newKeySet();

    /** They had committed offsets at the last check, which a queue's group cannot have. */
    private final Set<String> consumerGroups = ConcurrentHashMap.newKeySet();

    private final Map<ScanKey, DeadLetterScan> scans = new HashMap<>();

    TopicHold(
            UUID topicId,
            RetentionHold hold,
            Queues queues,
            HoldSources sources,
            DeadLetterReader reader,
            Executor worker) {
        this.topicId = topicId;
        this.hold = hold;
        this.listedGroups = Set.copyOf(hold.groups());
        this.queues = queues;
        this.sources = sources;
        this.reader = reader;
        this.worker = worker;
    }

    /** The sum for each group over the selected partitions. Thread-safe. */
    Collection<Held> held(Predicate<PartitionId> isSelected) {
        Map<String, Held> sums = new TreeMap<>();
        held.forEach((id, ofGroups) -> {
            if (isSelected.test(id)) {
                ofGroups.forEach(each -> sums.merge(each.group(), each, Held::plus));
            }
        });
        return sums.values();
    }

    CompletableFuture<Void> check(List<Partition> led, long producerExpirationMs) {
        return findExpired(led)
                .thenComposeAsync(expired -> locateGroups(candidates(expired)), worker)
                .thenCompose(candidates -> deleteFinished(candidates, producerExpirationMs));
    }

    /** Omits the partitions that fail. */
    private CompletableFuture<List<ExpiredRecords>> findExpired(List<Partition> led) {
        var found = led.stream().map(each -> ExpiredRecords.of(each, hold)).toList();
        return all(found.stream())
                .handle((_, _) ->
                        found.stream()
                                .filter(each -> !each.isCompletedExceptionally())
                                .map(CompletableFuture::join)
                                .toList());
    }

    /** Also forgets what was held in other partitions. */
    private List<Candidate> candidates(List<ExpiredRecords> expired) {
        List<Candidate> candidates = expired.stream().map(this::candidate).toList();
        held.keySet().retainAll(candidates.stream().map(Candidate::id).collect(Collectors.toSet()));
        return candidates;
    }

    /** A misspelled group is reported before any record expires. */
    private Candidate candidate(ExpiredRecords expired) {
        Map<String, HoldPosition> positions = new LinkedHashMap<>();
        if (!expired.isEmpty()
                || !(expired.isLogEmpty() || located.contains(expired.partition().id()))) {
            hold.groups().forEach(group -> positions.put(group, new HoldPosition()));
        }
        if (!expired.isEmpty()) {
            hold.queues().forEach(group -> positions.put(group, new HoldPosition()));
        }
        return new Candidate(expired, positions, firstLetter(expired));
    }

    private CompletableFuture<Optional<WaitingLetter.Found>> firstLetter(ExpiredRecords expired) {
        if (!hold.keepsLetters() || expired.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return sources.currentImage()
                .thenComposeAsync(
                        image ->
                                new WaitingLetter(
                                                image,
                                                expired.partition().id(),
                                                expired.startOffset(),
                                                queues,
                                                reader,
                                                worker)
                                        .findBefore(expired.endOffset()),
                        worker)
                .exceptionally(failure -> {
                    LOG.debug(
                            "the waiting dead letters of {} are unknown",
                            expired.partition().id(),
                            failure);
                    return Optional.of(WaitingLetter.UNKNOWN);
                });
    }

    /** Fills in the candidates' positions. A failure leaves them unknown. */
    private CompletableFuture<List<Candidate>> locateGroups(List<Candidate> candidates) {
        List<Candidate> asked =
                candidates.stream().filter(each -> !each.positions.isEmpty()).toList();
        if (asked.isEmpty()) {
            return CompletableFuture.completedFuture(candidates);
        }
        Map<Integer, Long> logStarts = new HashMap<>();
        candidates.forEach(
                each -> logStarts.put(each.id().partition(), each.expired.startOffset()));
        return forGroups(groups(), GROUPS_AT_ONCE, asked, this::readQueues)
                .thenCompose(_ -> sources.currentImage())
                .thenComposeAsync(
                        image -> readDeadLettersThenCommits(image, asked, logStarts), worker)
                .exceptionally(failure -> {
                    groups().forEach(group -> onFailure(group, askedOf(group, asked), failure));
                    return null;
                })
                .thenApply(_ -> candidates);
    }

    private List<String> groups() {
        return Stream.concat(hold.groups().stream(), hold.queues().stream()).toList();
    }

    private static List<Candidate> askedOf(String group, List<Candidate> asked) {
        return asked.stream().filter(each -> each.positions.containsKey(group)).toList();
    }

    /** All scans are prepared first, so that they share one pass over the letters. */
    private CompletableFuture<Void> readDeadLettersThenCommits(
            MetadataImage image, List<Candidate> asked, Map<Integer, Long> logStarts) {
        scans.keySet().removeIf(key -> image.topic(key.letters.topicId()) == null);
        Map<String, List<Scan>> prepared = new HashMap<>();
        Step prepare =
                (group, its) ->
                        prepareScans(
                                image,
                                group,
                                its,
                                logStarts,
                                prepared.computeIfAbsent(group, _ -> new ArrayList<>()));
        Step scan = (group, its) -> runScans(group, its, prepared.getOrDefault(group, List.of()));
        Step commits = (group, its) -> readCommits(image, group, its);
        return forGroups(groups(), GROUPS_AT_ONCE, asked, prepare)
                .thenCompose(_ -> forGroups(groups(), Integer.MAX_VALUE, asked, scan))
                .thenCompose(_ -> forGroups(hold.groups(), GROUPS_AT_ONCE, asked, commits));
    }

    /** Each step starts on the worker. Its failure leaves only its group's positions unknown. */
    private CompletableFuture<Void> forGroups(
            List<String> groups, int atOnce, List<Candidate> asked, Step step) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (long from = 0; from < groups.size(); from += atOnce) {
            List<String> some =
                    groups.subList((int) from, (int) Math.min(groups.size(), from + atOnce));
            done =
                    done.thenComposeAsync(
                            _ ->
                                    all(
                                            some.stream()
                                                    .map(group ->
                                                            run(
                                                                    step,
                                                                    group,
                                                                    askedOf(group, asked)))),
                            worker);
        }
        return done;
    }

    private CompletableFuture<Void> run(Step step, String group, List<Candidate> its) {
        return its.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : step.run(group, its).exceptionally(failure -> onFailure(group, its, failure));
    }

    private @Nullable Void onFailure(String group, List<Candidate> affected, Throwable failure) {
        LOG.debug("the position of group {} in topic {} is unknown", group, topicId, failure);
        affected.forEach(each -> each.of(group).onFailure());
        return null;
    }

    private CompletableFuture<Void> readQueues(String group, List<Candidate> asked) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (int from = 0;
                from < asked.size() && !consumerGroups.contains(group);
                from += QUEUES_AT_ONCE) {
            List<Candidate> some =
                    asked.subList(from, Math.min(asked.size(), from + QUEUES_AT_ONCE));
            done = done.thenCompose(_ -> all(some.stream().map(each -> readQueue(group, each))));
        }
        return done;
    }

    private CompletableFuture<Void> readQueue(String group, Candidate candidate) {
        var key = new QueueKey(group, topicId, candidate.id().partition());
        HoldPosition position = candidate.of(group);
        return queues.storedStart(key)
                .thenAccept(start -> {
                    if (start.isPresent()) {
                        position.onQueue(start.get());
                    } else if (!listedGroups.contains(group)) {
                        position.onNoQueue(() -> queues.isActive(key));
                    }
                })
                .exceptionally(failure -> onFailure(group, List.of(candidate), failure));
    }

    private CompletableFuture<Void> prepareScans(
            MetadataImage image,
            String group,
            List<Candidate> asked,
            Map<Integer, Long> logStarts,
            List<Scan> prepared) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        TopicImage topic = image.topic(topicId);
        if (topic == null
                || asked.stream()
                        .noneMatch(each -> each.of(group).isQueue() && !each.expired.isEmpty())) {
            return done;
        }
        for (TopicImage letters : QueueDefaults.redrivenTopics(image, group)) {
            for (PartitionImage partition : letters.partitions()) {
                var id = new PartitionId(letters.name(), letters.id(), partition.partition());
                DeadLetterScan scan =
                        scans.computeIfAbsent(
                                new ScanKey(group, id), _ -> new DeadLetterScan(group));
                done =
                        done.thenCompose(_ -> prepare(scan, id, image, topic, logStarts))
                                .thenAcceptAsync(prepared::add, worker);
            }
        }
        return done;
    }

    private CompletableFuture<Scan> prepare(
            DeadLetterScan scan,
            PartitionId letters,
            MetadataImage image,
            TopicImage topic,
            Map<Integer, Long> logStarts) {
        int uncleanEpoch = image.recovery().uncleanEpoch(letters.topicId(), letters.partition());
        return sources.unfinished(DeadLetter.redriveGroup(topic.name(), scan.group()), letters)
                .thenApplyAsync(
                        range -> {
                            scan.begin(
                                    range.startOffset(),
                                    logStarts,
                                    uncleanEpoch,
                                    id -> MirrorConfigs.isOrWas(image, topic, id));
                            return new Scan(scan, letters, range.endOffset());
                        },
                        worker);
    }

    private CompletableFuture<Void> runScans(
            String group, List<Candidate> asked, List<Scan> prepared) {
        return all(
                prepared.stream()
                        .map(scan ->
                                reader.readTo(scan.letters, scan.state, scan.endOffset)
                                        .thenRun(() ->
                                                onDeadLetters(
                                                        group, asked, scan.state.heldOffsets()))));
    }

    private static void onDeadLetters(
            String group, List<Candidate> asked, Map<Integer, Long> offsets) {
        for (Candidate each : asked) {
            if (offsets.get(each.id().partition()) instanceof Long offset) {
                each.of(group).onDeadLetter(offset);
            }
        }
    }

    private CompletableFuture<Void> readCommits(
            MetadataImage image, String group, List<Candidate> asked) {
        List<Integer> numbers = asked.stream().map(each -> each.id().partition()).toList();
        return sources.commits(group, topicId, numbers)
                .thenAccept(commits -> {
                    if (commits.isEmpty()) {
                        consumerGroups.remove(group);
                    } else {
                        consumerGroups.add(group);
                    }
                    for (Candidate each : asked) {
                        int number = each.id().partition();
                        if (commits.get(number) instanceof HoldSources.Commit commit
                                && each.expired.partition().view() instanceof PartitionView view) {
                            each.of(group)
                                    .onCommit(
                                            commit,
                                            view.log().leaderEpochs(),
                                            view.log().endOffset(),
                                            image.recovery().uncleanEpoch(topicId, number));
                        }
                    }
                });
    }

    private CompletableFuture<Void> deleteFinished(
            List<Candidate> candidates, long producerExpirationMs) {
        return all(
                candidates.stream()
                        .map(each ->
                                each.firstLetter.thenCompose(letter ->
                                        each.onLoop(() ->
                                                finish(each, letter, producerExpirationMs)))));
    }

    /** Runs on the partition's loop, where no queue can change before the deletion. */
    private void finish(
            Candidate candidate, Optional<WaitingLetter.Found> letter, long producerExpirationMs) {
        // Gateways read the map every second, and most partitions hold nothing.
        List<Held> found = heldIn(candidate, letter);
        held.compute(candidate.id(), (_, _) -> found.isEmpty() ? null : found);
        Collection<HoldPosition> positions = candidate.positions.values();
        if (positions.stream().anyMatch(each -> !each.isKnown())) {
            located.remove(candidate.id());
        } else if (!positions.isEmpty()) {
            located.add(candidate.id());
        }
        if (!candidate.expired.isEmpty()
                && positions.stream().noneMatch(HoldPosition::isOutdated)) {
            candidate.expired.deleteBefore(
                    positions.stream()
                            .mapToLong(HoldPosition::offset)
                            .reduce(
                                    letter.map(WaitingLetter.Found::offset).orElse(Long.MAX_VALUE),
                                    Math::min),
                    producerExpirationMs);
        }
    }

    /** A topic can have thousands of queues, so those that hold nothing are omitted. */
    private List<Held> heldIn(Candidate candidate, Optional<WaitingLetter.Found> letter) {
        Stream<Held> ofLetter =
                letter.stream()
                        .map(first ->
                                new Held(
                                        topicId,
                                        first.group(),
                                        first.equals(WaitingLetter.UNKNOWN)
                                                ? Cause.UNKNOWN
                                                : Cause.DEAD_LETTER,
                                        1,
                                        candidate.expired.countFrom(first.offset()),
                                        candidate.expired.bytesFrom(first.offset())));
        return Stream.concat(groups().stream().map(group -> heldBy(group, candidate)), ofLetter)
                .filter(each -> each.offsets() > 0 || listedGroups.contains(each.group()))
                .toList();
    }

    private Held heldBy(String group, Candidate candidate) {
        return candidate.positions.get(group) instanceof HoldPosition position
                ? new Held(
                        topicId,
                        group,
                        position.cause(),
                        1,
                        candidate.expired.countFrom(position.offset()),
                        candidate.expired.bytesFrom(position.offset()))
                : new Held(topicId, group, Cause.POSITION, 1, 0, 0);
    }

    private static CompletableFuture<Void> all(Stream<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }
}

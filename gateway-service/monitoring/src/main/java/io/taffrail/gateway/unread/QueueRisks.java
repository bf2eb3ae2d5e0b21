package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.LocalPositions;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.GroupToMeasure;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the queues and webhooks that are about to lose records or dead letters, and reports lost
 * dead letters. Describing a queue also makes its leader notice deleted records.
 */
final class QueueRisks {
    /** Each takes a request to each of its leaders, so many queues take turns. */
    private static final int QUEUES_PER_ROUND = 50;

    /** Requests for offline partitions take seconds. */
    private static final long ROUND_MS_MAX = 2_000;

    private static final int FETCHES_PER_ROUND = 16;
    private static final int LETTERS_MAX = 50_000;
    private static final int READS_PER_QUEUE = 16;
    private static final Access NODE =
            Access.unrestricted(new Caller(Principal.node("alerts"), "127.0.0.1"));

    private record Watched(Standing standing, WaitingLetters letters, List<Risk> risks) {}

    private final UnreadSources sources;
    private final LogGrowth growth;
    private final RecentDeletions deletions;
    private final LossOutbox outbox;

    /** The one that was checked longest ago is first. */
    private final SequencedMap<LocalPositions.Queue, Watched> queues = new LinkedHashMap<>();

    QueueRisks(
            UnreadSources sources, LogGrowth growth, RecentDeletions deletions, LossOutbox outbox) {
        this.sources = sources;
        this.growth = growth;
        this.deletions = deletions;
        this.outbox = outbox;
    }

    List<Risk> risks() {
        return queues.values().stream().flatMap(each -> each.risks.stream()).toList();
    }

    /** One for each queue that has waiting dead letters, in a stable order. */
    Stream<Notice> letterNotices(MetadataImage image, long nowMs) {
        return queues.entrySet().stream()
                .flatMap(each ->
                        Stream.ofNullable(image.topic(each.getKey().topicId()))
                                .flatMap(topic ->
                                        each
                                                .getValue()
                                                .letters
                                                .notice(topic.name(), nowMs)
                                                .stream()))
                .sorted(Comparator.comparing(Notice::id));
    }

    void check(RiskRules rules) {
        MetadataImage image = rules.image();
        if (image.topic(QueueStateTopic.NAME) == null) {
            return;
        }
        var survey = sources.positions().queues().join();
        if (survey.isComplete()) {
            queues.keySet().retainAll(new HashSet<>(survey.items()));
        }
        survey.items()
                .forEach(queue ->
                        queues.computeIfAbsent(
                                queue,
                                _ ->
                                        new Watched(
                                                new Standing(),
                                                new WaitingLetters(sources, queue.group(), NODE),
                                                new ArrayList<>())));
        queues.keySet()
                .removeIf(each ->
                        !(image.topic(each.topicId()) instanceof TopicImage topic
                                && WatchedGroups.includes(image, each.group(), topic)));
        var budget =
                new WaitingLetters.Budget(
                        FETCHES_PER_ROUND,
                        LETTERS_MAX
                                - queues.values().stream()
                                        .mapToInt(each -> each.letters.size())
                                        .sum());
        long endMs = sources.clock().stopwatchMs() + ROUND_MS_MAX;
        for (int left = Math.min(QUEUES_PER_ROUND, queues.size());
                left > 0 && budget.fetches > 0 && sources.clock().stopwatchMs() < endMs;
                left--) {
            var next = queues.pollFirstEntry();
            queues.put(next.getKey(), next.getValue());
            check(
                    rules,
                    next.getKey().group(),
                    Objects.requireNonNull(image.topic(next.getKey().topicId())),
                    next.getValue(),
                    budget);
        }
    }

    private void check(
            RiskRules rules,
            String group,
            TopicImage topic,
            Watched queue,
            WaitingLetters.Budget budget) {
        if (!(sources.queues().of(topic.name(), group, NODE).counts().join()
                instanceof CallResult.Success<List<QueueResult>>(var results))) {
            return;
        }
        Map<TopicPartition, Long> starts = new HashMap<>();
        long unfinished = 0;
        boolean hasLetters = false;
        boolean isComplete = true;
        for (int partition = 0; partition < results.size(); partition++) {
            if (results.get(partition).counts() instanceof QueueCounts counts) {
                unfinished += counts.lag();
                hasLetters |= counts.deadLettered() > 0;
                if (counts.lag() > 0) {
                    starts.put(new TopicPartition(topic.name(), partition), counts.startOffset());
                }
            } else {
                isComplete &= results.get(partition).hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND);
            }
        }
        List<Lag> lags = lags(group, starts);
        long nowMs = sources.clock().stopwatchMs();
        queue.standing.observe(lags, nowMs);
        List<Risk> found = new ArrayList<>();
        rules.of(
                        new Backlog(
                                Loss.Kind.UNFINISHED,
                                group,
                                topic,
                                lags.stream()
                                        .filter(lag ->
                                                queue.standing.hasLasted(
                                                        lag, Standing.STOPPED_MS, nowMs))
                                        .toList(),
                                unfinished),
                        growth::of)
                .ifPresent(found::add);
        if (hasLetters && queue.letters.refresh(rules.image(), topic, budget)) {
            if (!outbox.isFull()) {
                queue.letters.lostBy(topic, deletions).forEach(outbox::add);
            }
            ofLetters(rules, group, topic, queue.letters.waiting()).ifPresent(found::add);
        } else if (hasLetters) {
            isComplete = false;
        } else if (isComplete) {
            // The queue may have been recreated since the last check.
            queue.letters.forget();
        }
        if (!isComplete) {
            found.addAll(queue.risks);
        }
        queue.risks.clear();
        queue.risks.addAll(Risk.distinct(found));
    }

    private Optional<Risk> ofLetters(
            RiskRules rules, String group, TopicImage topic, List<WaitingLetters.Letter> letters) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<String, Long> oldestMs = new HashMap<>();
        for (var each : letters) {
            starts.merge(
                    new TopicPartition(topic.name(), each.sourcePartition()),
                    each.sourceOffset(),
                    Math::min);
            oldestMs.merge(each.place().partition().topic(), each.timeMs(), Math::min);
        }
        var backlog =
                new Backlog(
                        Loss.Kind.DEAD_LETTERS, group, topic, lags(group, starts), letters.size());
        return Stream.concat(
                        rules.of(backlog, growth::of).stream(),
                        oldestMs.entrySet().stream()
                                .flatMap(each ->
                                        rules
                                                .ofLetters(backlog, each.getKey(), each.getValue())
                                                .stream()))
                .min(Comparator.comparingLong(Risk::leftMs));
    }

    private List<Lag> lags(String group, Map<TopicPartition, Long> offsets) {
        return offsets.isEmpty()
                ? List.of()
                : sources.lags()
                        .of(
                                List.of(new GroupToMeasure(group, offsets, Set.of())),
                                List.of(),
                                READS_PER_QUEUE)
                        .join()
                        .groups()
                        .getOrDefault(group, List.of());
    }
}

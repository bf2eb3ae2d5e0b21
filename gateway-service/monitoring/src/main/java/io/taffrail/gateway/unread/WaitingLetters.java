package io.taffrail.gateway.unread;

import io.taffrail.gateway.alerts.ClusterNotices;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.LogBounds;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.LossSentences;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.ExpiredRange;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The oldest dead letters of one queue that are not redriven. Each is read once. */
final class WaitingLetters {
    private static final int LETTERS_MAX = 1_000;
    private static final int FETCH_BYTES = 256 * 1024;

    /** The deletion of a letter or of its record can be seen before its cause is known. */
    private static final long GONE_KEPT_MS = 30_000;

    /** A dead letter's position and time, and the position of its record. */
    record Letter(Place place, long offset, long timeMs, int sourcePartition, long sourceOffset) {}

    /** A partition of a dead-letter topic. */
    record Place(UUID topicId, TopicPartition partition) {}

    /** What one round may spend on all queues. */
    static final class Budget {
        int fetches;
        int letters;

        Budget(int fetches, int letters) {
            this.fetches = fetches;
            this.letters = letters;
        }
    }

    private final UnreadSources sources;
    private final String group;
    private final Access access;
    private final Map<Place, Long> nextOffsets = new HashMap<>();
    private final Map<Place, Long> startOffsets = new HashMap<>();
    private final List<Letter> letters = new ArrayList<>();
    private final Map<Letter, Long> goneSinceMs = new HashMap<>();

    WaitingLetters(UnreadSources sources, String group, Access access) {
        this.sources = sources;
        this.group = group;
        this.access = access;
    }

    void forget() {
        letters.clear();
    }

    int size() {
        return letters.size();
    }

    List<Letter> waiting() {
        return letters.stream().filter(each -> !goneSinceMs.containsKey(each)).toList();
    }

    /** Empty unless some wait. */
    Optional<Notice> notice(String topic, long nowMs) {
        return waiting().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Notice(
                                "letters/" + topic + "/" + group,
                                nowMs,
                                ClusterNotices.DEAD_LETTERS_WAITING,
                                group,
                                LossSentences.subject(Loss.Kind.DEAD_LETTERS, group)
                                        + " has dead letters of "
                                        + topic,
                                "Their records have failed, and are not delivered again.",
                                "Remove the cause and redrive them, or dismiss them."));
    }

    /** Returns false if the progress of redrives is unknown. */
    boolean refresh(MetadataImage image, TopicImage topic, Budget budget) {
        long nowMs = sources.clock().stopwatchMs();
        letters.removeIf(each ->
                image.topic(each.place.topicId) == null
                        || nowMs - goneSinceMs.getOrDefault(each, nowMs) > GONE_KEPT_MS);
        goneSinceMs.keySet().retainAll(new HashSet<>(letters));
        nextOffsets.keySet().removeIf(each -> image.topic(each.topicId) == null);
        startOffsets.clear();
        boolean isKnown = true;
        for (TopicImage letterTopic : letterTopics(image)) {
            isKnown &= refresh(image, topic, letterTopic, budget);
        }
        LogBounds bounds =
                LogBounds.of(
                                sources.reader(),
                                letters.stream()
                                        .map(each ->
                                                new TopicPartition(
                                                        topic.name(), each.sourcePartition))
                                        .distinct()
                                        .toList())
                        .join();
        markGone(each ->
                bounds.start(new TopicPartition(topic.name(), each.sourcePartition))
                                instanceof Long start
                        && each.sourceOffset < start);
        return isKnown;
    }

    private List<TopicImage> letterTopics(MetadataImage image) {
        return Stream.of(
                        ShareConfigs.value(
                                EffectiveConfigs.ofCluster(image),
                                group,
                                ShareConfigs.DEAD_LETTER_TOPIC),
                        Webhook.Id.isGroup(group)
                                ? QueueDefaults.webhookDeadLetterTopic(image)
                                : QueueDefaults.deadLetterTopic(image))
                .distinct()
                .flatMap(name -> Stream.ofNullable(image.topic(name)))
                .toList();
    }

    private boolean refresh(
            MetadataImage image, TopicImage topic, TopicImage letterTopic, Budget budget) {
        if (!(sources.queues()
                        .of(
                                letterTopic.name(),
                                DeadLetter.redriveGroup(topic.name(), group),
                                access)
                        .counts()
                        .join()
                instanceof CallResult.Success<List<QueueResult>>(var redrives))) {
            return false;
        }
        List<TopicPartition> partitions =
                IntStream.range(0, redrives.size())
                        .mapToObj(each -> new TopicPartition(letterTopic.name(), each))
                        .toList();
        LogBounds bounds = LogBounds.of(sources.reader(), partitions).join();
        // Retention can delete a letter as soon as it is redriven, before this round sees that.
        long keptMs = waitingLettersKeptMs(image, letterTopic.name());
        long nowMs = sources.clock().nowMs();
        for (TopicPartition partition : partitions) {
            QueueResult redrive = redrives.get(partition.partition());
            QueueCounts counts = redrive.counts();
            Long start = bounds.start(partition);
            Long end = bounds.end(partition);
            if (start == null
                    || end == null
                    || (counts == null && !redrive.hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND))) {
                return false;
            }
            var place = new Place(letterTopic.id(), partition);
            long first = counts == null ? start : Math.max(start, counts.startOffset());
            letters.removeIf(each ->
                    each.place.equals(place)
                            && (each.offset >= start || nowMs - each.timeMs < keptMs)
                            && each.offset < first);
            markGone(each -> each.place.equals(place) && each.offset < start);
            startOffsets.put(place, start);
            nextOffsets.merge(place, first, Math::max);
            readUpTo(
                    end,
                    place,
                    letter ->
                            letter.group().equals(group)
                                    && MirrorConfigs.isOrWas(image, topic, letter.topicId())
                                    && topic.partition(letter.partition()) != null,
                    budget);
        }
        return true;
    }

    /** The age below which retention deletes no letter that still waits. */
    private static long waitingLettersKeptMs(MetadataImage image, String topic) {
        var configs = EffectiveConfigs.ofCluster(image);
        RetentionHold hold = RetentionHold.of(configs, topic);
        if (!hold.keepsLetters() || configs.topicLong(topic, TopicConfigs.RETENTION_BYTES) >= 0) {
            return Long.MIN_VALUE;
        }
        return hold.maxMs() < 0 ? Long.MAX_VALUE : hold.maxMs();
    }

    private void markGone(Predicate<Letter> isGone) {
        letters.stream()
                .filter(isGone)
                .forEach(each -> goneSinceMs.putIfAbsent(each, sources.clock().stopwatchMs()));
    }

    private boolean hasRoom(Budget budget) {
        return letters.size() < LETTERS_MAX && budget.letters > 0;
    }

    private void readUpTo(long endOffset, Place place, Predicate<DeadLetter> isOwn, Budget budget) {
        var cursor =
                new ReadCursor(
                        sources.reader(), place.partition, nextOffsets.getOrDefault(place, 0L));
        while (cursor.position() < endOffset
                && hasRoom(budget)
                && budget.fetches-- > 0
                && cursor.read(FETCH_BYTES, 0).join() instanceof Read.Records records) {
            nextOffsets.put(place, records.nextOffset());
            try {
                records.forEach(record -> {
                    if (!hasRoom(budget)) {
                        nextOffsets.put(place, record.offset());
                        return false;
                    }
                    if (DeadLetter.of(record) instanceof DeadLetter letter && isOwn.test(letter)) {
                        letters.add(
                                new Letter(
                                        place,
                                        record.offset(),
                                        record.timestamp(),
                                        letter.partition(),
                                        letter.offset()));
                        budget.letters--;
                    }
                    return true;
                });
            } catch (CorruptBatchException e) {
                // A redrive cannot read these either, and reports the damage.
            }
        }
    }

    /** The losses of the letters that these deletions have removed, or whose records they have. */
    List<Loss> lostBy(TopicImage topic, RecentDeletions deletions) {
        List<Loss> losses = new ArrayList<>();
        for (Letter each : letters) {
            // The record of a purged letter is no longer needed.
            ExpiredRange cause =
                    each.offset < startOffsets.getOrDefault(each.place, 0L)
                            ? deletions.find(
                                    each.place.topicId,
                                    each.place.partition.partition(),
                                    each.offset)
                            : deletions.find(topic.id(), each.sourcePartition, each.sourceOffset);
            if (cause != null) {
                losses.add(
                        new Loss(
                                new Loss.Key(topic.id(), group, Loss.Kind.DEAD_LETTERS),
                                cause.loss().timeMs(),
                                Loss.Range.whole(
                                        each.sourcePartition,
                                        each.sourceOffset,
                                        each.sourceOffset + 1)));
            }
        }
        return losses;
    }
}

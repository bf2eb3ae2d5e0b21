package io.taffrail.copy.backup;

import io.taffrail.copy.Names;
import io.taffrail.copy.PositionTopics;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.Router.Metadata;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.runtime.Backoff;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the offsets of a {@link Cut}, in the order that docs/formats/backup.md explains. */
final class CutReader {

    /** How long to look for a moment at which at most one compacted topic is written. */
    private static final long SEARCH_MS = 2_000;

    private static final long PAUSE_MS = 5;
    private static final Backoff POLLS = new Backoff(PAUSE_MS, 200);

    private final Router router;
    private final Logs logs;
    private final BackupOptions options;
    private final Run run;
    private final Runnable whileWaiting;
    private long searchMs = SEARCH_MS;

    /** A topic's records can refer to those of the later kinds. */
    private enum Kind {
        INTERNAL,
        NAMED,
        POSITIONS,
        SCHEDULE,
        COMPACTED,
        OTHER
    }

    /**
     * @param whileWaiting runs after each pause for an open transaction
     */
    CutReader(Router router, BackupOptions options, Run run, Runnable whileWaiting) {
        this.router = router;
        this.logs = new Logs(router);
        this.options = options;
        this.run = run;
        this.whileWaiting = whileWaiting;
    }

    Cut read() {
        MetadataImage first = router.metadata().image();
        Map<PartitionRef, Long> starts = logs.offsets(partitions(first, _ -> true), Logs.EARLIEST);
        Map<PartitionRef, Long> ends = new LinkedHashMap<>();
        for (Kind kind : List.of(Kind.INTERNAL, Kind.NAMED, Kind.POSITIONS, Kind.SCHEDULE)) {
            Map<PartitionRef, Long> read =
                    logs.offsets(partitions(first, kind::equals), Logs.LATEST);
            awaitTransactions(read);
            ends.putAll(read);
        }
        Set<String> busy = readCompacted(partitions(first, Kind.COMPACTED::equals), ends);
        Set<PartitionRef> positions = Set.copyOf(ends.keySet());
        // A position can refer to a topic that was created a moment ago.
        Metadata last = router.metadata();
        ends.putAll(
                logs.offsets(
                        partitions(last.image(), _ -> true).stream()
                                .filter(each -> !positions.contains(each))
                                .toList(),
                        Logs.LATEST));
        Set<PartitionRef> late =
                new LinkedHashSet<>(partitions(last.image(), kind -> kind != Kind.OTHER));
        late.removeIf(each -> positions.contains(each) || ends.getOrDefault(each, 0L) == 0);
        return new Cut(first, last, starts, ends, positions, late, busy);
    }

    private List<PartitionRef> partitions(MetadataImage image, Predicate<Kind> isWanted) {
        return options.topics()
                .topicsOf(image)
                .filter(topic ->
                        !topic.name().equals(StateTopics.SCHEMAS)
                                && isWanted.test(kindOf(image, topic.name())))
                .flatMap(topic -> PartitionRef.allOf(topic).stream())
                .toList();
    }

    private Kind kindOf(MetadataImage image, String topic) {
        List<String> named = options.positionTopics();
        if (StateTopics.contains(topic)) {
            return Kind.INTERNAL;
        }
        if (ScheduleTopics.is(image, topic)) {
            return Kind.SCHEDULE;
        }
        // Read after the metadata, so that each webhook has its targets.
        if (Companion.of(image, topic) != null) {
            return Kind.OTHER;
        }
        if (named != null && Names.matches(named, topic)) {
            return Kind.NAMED;
        }
        if (!isCompacted(image, topic)) {
            return Kind.OTHER;
        }
        return PositionTopics.isOfSources(topic) || PositionTopics.isChangelog(topic)
                ? Kind.POSITIONS
                : Kind.COMPACTED;
    }

    static boolean isCompacted(MetadataImage image, String topic) {
        return EffectiveConfigs.ofCluster(image)
                .topicList(topic, TopicConfigs.CLEANUP_POLICY)
                .contains("compact");
    }

    /**
     * Any of these topics can refer to any other, so no order is safe. But if only one changes
     * meanwhile, the ends are those of a single moment.
     *
     * @return the topics that kept changing, or none if it found such a moment
     */
    private Set<String> readCompacted(List<PartitionRef> partitions, Map<PartitionRef, Long> ends) {
        long untilMs = run.stopwatchMs() + searchMs;
        boolean mayReferToEachOther = options.positionTopics() == null;
        while (true) {
            Map<PartitionRef, Long> before = logs.offsets(partitions, Logs.LATEST);
            Map<PartitionRef, Long> read = logs.offsets(partitions, Logs.LATEST);
            awaitTransactions(read);
            Map<PartitionRef, Long> after = logs.offsets(partitions, Logs.LATEST);
            Set<String> busy =
                    after.keySet().stream()
                            .filter(each ->
                                    mayReferToEachOther
                                            && !Objects.equals(after.get(each), before.get(each)))
                            .map(PartitionRef::topic)
                            .collect(Collectors.toCollection(TreeSet::new));
            boolean isSafe = busy.size() <= 1;
            if (isSafe || run.stopwatchMs() >= untilMs) {
                // A search takes time in which records can be purged, so it fails only once.
                searchMs = isSafe ? searchMs : 0;
                ends.putAll(read);
                return isSafe ? Set.of() : busy;
            }
            run.sleep(PAUSE_MS);
        }
    }

    /** A transaction can append a position before the records that it refers to. */
    private void awaitTransactions(Map<PartitionRef, Long> ends) {
        long beganMs = run.stopwatchMs();
        Map<PartitionRef, Long> open = new LinkedHashMap<>(ends);
        for (int polls = 1; ; polls++) {
            List<PartitionRef> asked = List.copyOf(open.keySet());
            // The log may have been truncated below the end.
            Map<PartitionRef, Long> latest = polls == 1 ? ends : logs.offsets(asked, Logs.LATEST);
            Map<PartitionRef, Long> stable = logs.offsets(asked, Logs.STABLE);
            open.entrySet()
                    .removeIf(end ->
                            stable.getOrDefault(end.getKey(), Long.MAX_VALUE)
                                    >= Math.min(
                                            end.getValue(), latest.getOrDefault(end.getKey(), 0L)));
            long waitedMs = run.stopwatchMs() - beganMs;
            if (open.isEmpty()) {
                return;
            }
            PartitionRef first = open.keySet().iterator().next();
            LogScan.awaitTransaction(run, first, stable.getOrDefault(first, 0L), waitedMs);
            run.sleep(POLLS.delayMs(polls));
            whileWaiting.run();
        }
    }
}

package io.taffrail.copy.backup;

import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.backup.Manifest.Topic;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.ErasuresImage;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * What the target has of each partition, from an earlier backup or the running one. Thread-safe.
 */
final class Copies {

    private final Logs logs;
    private final Repository repository;
    private final Run run;
    private final String backupId;
    private final Consumer<List<Topic>> save;
    private final Map<UUID, Topic> topics = new LinkedHashMap<>();
    private final Map<PartitionRef, Scan> scans = new ConcurrentHashMap<>();
    private ErasuresImage erasures = MetadataImage.EMPTY.erasures();
    private long savedMs;

    private record Scan(LogScan log, RangeWriter writer) {}

    /**
     * @param save stores the progress
     */
    Copies(Logs logs, Repository repository, Run run, String backupId, Consumer<List<Topic>> save) {
        this.logs = logs;
        this.repository = repository;
        this.run = run;
        this.backupId = backupId;
        this.save = save;
    }

    /**
     * @param known the erasures before the first fetch
     */
    synchronized void startFrom(List<Topic> inherited, ErasuresImage known) {
        erasures = known;
        topics.clear();
        inherited.forEach(topic -> topics.put(topic.id(), topic));
        savedMs = run.stopwatchMs();
    }

    /** Later copies treat what was copied so far like an earlier backup. */
    void forgetSources() {
        scans.clear();
    }

    /** Extends the copy of a partition. One thread at a time copies it. */
    LogScan.Result copy(
            PartitionRef partition, long startOffset, long endOffset, boolean isCompacted) {
        Scan scan = scans.get(partition);
        if (scan == null) {
            Partition earlier = withoutErasedValues(partition, isCompacted);
            var writer =
                    new RangeWriter(
                            repository,
                            backupId,
                            partition,
                            run.limits(),
                            earlier,
                            // No backup can continue within a compacted log, so a part of it would
                            // only take space.
                            copy ->
                                    onCopied(
                                            partition,
                                            earlier.compactedMs() == 0 ? copy : copyOf(partition)));
            scan = new Scan(new LogScan(logs, run, partition, earlier, writer), writer);
            scans.put(partition, scan);
        }
        LogScan.Result scanned = scan.log.read(startOffset, endOffset);
        onCopied(partition, scan.writer.finish(scanned));
        return scanned;
    }

    /**
     * If the log has been compacted since its copy began, the copy can lack a tombstone. The next
     * one then starts again.
     */
    boolean discardIfCompacted(PartitionRef partition) {
        boolean isCompacted = logs.compactedMs(partition) != copyOf(partition).compactedMs();
        if (isCompacted) {
            scans.remove(partition);
        }
        return isCompacted;
    }

    /** A log that was compacted since its last copy is copied again. */
    private Partition withoutErasedValues(PartitionRef partition, boolean isCompacted) {
        Partition earlier = copyOf(partition);
        long compactedMs = isCompacted ? logs.compactedMs(partition) : 0;
        return compactedMs == earlier.compactedMs() ? earlier : Partition.empty(compactedMs);
    }

    /** An upper limit of the records that the copies of these partitions lack. */
    long remaining(
            Map<PartitionRef, Long> starts,
            Map<PartitionRef, Long> ends,
            List<PartitionRef> partitions) {
        return partitions.stream()
                .mapToLong(each ->
                        Math.max(
                                0,
                                ends.getOrDefault(each, 0L)
                                        - Math.max(
                                                starts.getOrDefault(each, 0L),
                                                copyOf(each).endOffset())))
                .sum();
    }

    /** See {@link Topic#erasedSequence}. */
    synchronized long erasedSequence(UUID topicId) {
        return erasures.hiddenSequence(topicId);
    }

    synchronized Partition copyOf(PartitionRef partition) {
        Topic topic = topics.get(partition.topicId());
        return topic == null || partition.number() >= topic.partitions().size()
                ? Partition.EMPTY
                : topic.partitions().get(partition.number());
    }

    private synchronized void onCopied(PartitionRef partition, Partition copy) {
        List<Partition> partitions =
                topics.computeIfAbsent(
                                partition.topicId(),
                                topicId ->
                                        new Topic(
                                                topicId,
                                                partition.topic(),
                                                0,
                                                Map.of(),
                                                erasedSequence(topicId),
                                                new ArrayList<>()))
                        .partitions();
        while (partitions.size() <= partition.number()) {
            partitions.add(Partition.EMPTY);
        }
        partitions.set(partition.number(), copy);
        if (run.stopwatchMs() - savedMs >= run.limits().checkpointMs()) {
            save();
        }
    }

    synchronized void save() {
        save.accept(List.copyOf(topics.values()));
        savedMs = run.stopwatchMs();
    }
}

package io.taffrail.broker.erasure;

import io.taffrail.broker.logdirs.TopicRemains;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionErasure;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureReport;
import io.taffrail.kernel.metadata.ErasureReport.Stage;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes each erasure through this broker's steps: the replicas' segments, the files that are no
 * longer part of a replica, and the journals. Nothing is stored, so a restart checks them again.
 */
public final class LocalErasures {

    /** Rewrites the segments. */
    public interface Cleaner {
        /** Makes it look for work now, and returns false if it is disabled. */
        boolean wake();
    }

    private final int localId;
    private final Partitions partitions;
    private final TopicRemains remains;
    private final Cleaner cleaner;

    /** The erasures whose records are only in the journals, and whether those are erased. */
    private final Map<Long, BooleanSupplier> inJournals = new HashMap<>();

    LocalErasures(int localId, Partitions partitions, TopicRemains remains, Cleaner cleaner) {
        this.localId = localId;
        this.partitions = partitions;
        this.remains = remains;
        this.cleaner = cleaner;
    }

    boolean awaitsJournals() {
        return inJournals.values().stream().anyMatch(isErased -> !isErased.getAsBoolean());
    }

    /** Advances the erasures that wait for this broker, and returns their states. */
    List<ErasureReport> check(MetadataImage image) {
        List<Erasure> pending =
                image.erasures().all().stream()
                        .filter(each -> each.progress().of(localId) != null)
                        .toList();
        inJournals.keySet().retainAll(pending.stream().map(Erasure::sequence).toList());
        // All logs are checked before any directory is listed, because a log retires its segments
        // before it counts as erased.
        Map<Long, ErasureReport> inLogs = new HashMap<>();
        for (Erasure each : pending) {
            if (!inJournals.containsKey(each.sequence())
                    && checkLogs(each) instanceof ErasureReport report) {
                inLogs.put(each.sequence(), report);
            }
        }
        var files = new HashMap<UUID, Optional<String>>();
        var reports = new ArrayList<ErasureReport>();
        for (Erasure each : pending) {
            ErasureReport report = inLogs.get(each.sequence());
            reports.add(report == null ? checkFiles(each, files) : report);
        }
        return reports;
    }

    /** Null if no replica has the records. */
    private @Nullable ErasureReport checkLogs(Erasure erasure) {
        long sequence = erasure.sequence();
        double bytes = 0;
        double doneBytes = 0;
        boolean isErasing = false;
        @Nullable String problem = null;
        for (ErasedTopic topic : erasure.request().topics()) {
            for (Partition partition : partitions.of(topic.topicId())) {
                PartitionErasure.Status status =
                        partition
                                .erasing()
                                .advance(sequence, topic.end(partition.id().partition()));
                bytes += status.sizeBytes();
                doneBytes += status.sizeBytes() * status.progress();
                isErasing |= status.isErasing();
                problem = problem == null ? status.problem() : problem;
            }
        }
        if (isErasing && !cleaner.wake()) {
            problem = "log.cleaner.enable is false: set it to true";
        }
        return isErasing || problem != null
                ? new ErasureReport(
                        sequence,
                        localId,
                        isErasing ? Stage.ERASING : Stage.CLEARING,
                        bytes == 0 ? 0 : (int) Math.min(99, 100 * doneBytes / bytes),
                        problem == null ? "" : problem)
                : null;
    }

    /**
     * @param found the results of this check by topic, since many erasures can wait for one file
     */
    private ErasureReport checkFiles(Erasure erasure, Map<UUID, Optional<String>> found) {
        long sequence = erasure.sequence();
        if (!inJournals.containsKey(sequence)) {
            for (ErasedTopic topic : erasure.request().topics()) {
                Optional<String> file = found.computeIfAbsent(topic.topicId(), _ -> find(topic));
                if (file.isPresent()) {
                    return new ErasureReport(sequence, localId, Stage.CLEARING, 100, file.get());
                }
            }
            inJournals.put(sequence, remains.eraseJournals());
        }
        boolean isDone = inJournals.getOrDefault(sequence, () -> false).getAsBoolean();
        return new ErasureReport(sequence, localId, isDone ? Stage.DONE : Stage.CLEARING, 100, "");
    }

    private Optional<String> find(ErasedTopic topic) {
        return Optional.ofNullable(
                remains.find(
                        topic.topicId(),
                        topic.name(),
                        partition -> partitions.find(topic.topicId(), partition) != null));
    }
}

package io.taffrail.gateway.queue;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Received;
import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.filter.RecordMatcher;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Applies a queue's filter to the records that its workers have locked, and sizes their fetches.
 * Thread-safe.
 */
final class QueueFilter {

    private static final RecordFilter NONE = new RecordFilter(List.of());

    private record Parsed(String setting, CallResult<RecordFilter> filter) {}

    /**
     * Records that are in neither part go back to the queue.
     *
     * @param excluded their receipts
     */
    record Selection(Received delivered, List<String> excluded) {}

    private final QueueServices services;
    private final String topic;
    private final String group;

    private volatile Parsed parsed = new Parsed("", CallResult.of(NONE));
    private volatile boolean isShortOfMatches;

    QueueFilter(QueueServices services, String topic, String group) {
        this.services = services;
        this.topic = topic;
        this.group = group;
    }

    boolean hasConditions() {
        return !settingIn(services.metadata().image()).isEmpty();
    }

    private String settingIn(MetadataImage image) {
        return image.configs(ConfigResource.group(group)).getOrDefault(ShareConfigs.FILTER, "");
    }

    /** The group's conditions, or why records cannot be matched against them now. */
    CallResult<RecordFilter> current() {
        MetadataImage image = services.metadata().image();
        String setting = settingIn(image);
        Parsed known = parsed;
        if (!known.setting.equals(setting)) {
            known =
                    new Parsed(
                            setting,
                            QueueOptions.conditionsOf(image, group).map(RecordFilter::parse));
            parsed = known;
        }
        return known.filter.flatMap(filter ->
                filter.equals(NONE) || services.schemas().state() != null
                        ? CallResult.of(filter)
                        : CallResult.failure(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                "the filter needs topic %s, which this gateway has not read yet: check that its leader is up"
                                        .formatted(StateTopics.SCHEMAS)));
    }

    /**
     * How many records to fetch. A large fetch leaves its surplus matches at the head of the queue,
     * where small ones find them, so a match is rarely fetched more than twice.
     */
    int fetchSize(int wanted) {
        return isShortOfMatches && wanted > 0 ? Math.max(wanted, QueueWorker.LIMIT_MAX) : wanted;
    }

    /**
     * @param wanted the maximum number of records to deliver
     */
    Selection select(RecordFilter filter, Received received, int wanted, ReservedMemory heap) {
        if (filter.equals(NONE) && !isShortOfMatches && received.jobs().size() <= wanted) {
            return new Selection(received, List.of());
        }
        RecordMatcher matcher = filter.matcher(services.schemas(), topic);
        List<Received.Part> parts = new ArrayList<>();
        List<String> excluded = new ArrayList<>();
        int matches = 0;
        for (Received.Part part : received.parts()) {
            Set<Long> offsets = excludedOffsets(matcher, part, heap);
            List<Job> delivered = new ArrayList<>();
            for (Job job : part.jobs()) {
                if (offsets.contains(job.offset())) {
                    excluded.add(job.receipt());
                } else if (matches++ < wanted) {
                    delivered.add(job);
                }
            }
            if (!delivered.isEmpty()) {
                parts.add(new Received.Part(delivered, part.batches()));
            }
        }
        isShortOfMatches = !excluded.isEmpty() && matches <= wanted;
        return new Selection(new Received(parts, received.lockMs()), excluded);
    }

    private Set<Long> excludedOffsets(
            RecordMatcher matcher, Received.Part part, ReservedMemory heap) {
        Set<Long> offsets = new HashSet<>();
        try {
            for (List<Job> left = part.jobs(); !left.isEmpty(); ) {
                FetchedChunk chunk = QueueWorker.chunkOf(left, part, services.schemas());
                heap.adjust(Math.max(heap.bytes(), chunk.heapBytes()));
                BitSet records = QueueWorker.recordsOf(left, chunk);
                chunk.walk(
                        records,
                        (_, record) -> {
                            if (matcher.excludes(record)) {
                                offsets.add(record.offset());
                            }
                        });
                left = left.subList(records.cardinality(), left.size());
            }
        } catch (CorruptBatchException _) {
            // The other records may match. Their delivery reports the damage.
        }
        return offsets;
    }
}

package io.taffrail.gateway.erasure;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.search.MatchSink;
import io.taffrail.gateway.search.Search;
import io.taffrail.gateway.search.SearchPlan;
import io.taffrail.gateway.search.SearchProgress;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Reads the logs of an erasure. A partition that cannot be read fails the request. Blocks. */
public record ErasedLogs(ClusterMetadata metadata, PartitionReader reader, Searches searches) {
    /** About four seconds in total, which covers a leader election. */
    private static final int ATTEMPTS_MAX = 12;

    /** About 15 seconds, in which a failed follower leaves the in-sync replicas. */
    private static final int REPLICATION_ATTEMPTS_MAX = 23;

    private static final Backoff BACKOFF = new Backoff(5, 1_000);

    /** Receives each record, on a thread of the searches. */
    @FunctionalInterface
    interface Visitor {
        void visit(BatchReader record) throws CorruptBatchException;
    }

    /**
     * The high watermarks, once they include what the leaders have now. A producer with acks=1 may
     * already have its acknowledgement for a record beyond them.
     */
    List<End> ends(TopicImage topic) {
        List<End> appended = ends(topic, PartitionReader.UNREPLICATED_END);
        for (int attempt = 1; ; attempt++) {
            List<End> ends = ends(topic, PartitionReader.LATEST);
            if (!epochsOf(ends).equals(epochsOf(appended))) {
                appended = ends(topic, PartitionReader.UNREPLICATED_END);
            } else if (hasReached(ends, appended)) {
                return ends;
            }
            if (attempt == REPLICATION_ATTEMPTS_MAX) {
                throw failure(
                        ErrorCode.NOT_ENOUGH_REPLICAS,
                        "topic %s has records that are not replicated yet, so the erasure cannot start: retry when `taffrail cluster health` reports enough in-sync replicas"
                                .formatted(topic.name()));
            }
            pause(attempt);
        }
    }

    private static List<Integer> epochsOf(List<End> ends) {
        return ends.stream().map(End::leaderEpoch).toList();
    }

    private static boolean hasReached(List<End> ends, List<End> appended) {
        return IntStream.range(0, ends.size())
                .allMatch(i -> ends.get(i).offset() >= appended.get(i).offset());
    }

    private List<End> ends(TopicImage topic, long kind) {
        for (int attempt = 1; ; attempt++) {
            // A leader responds only in the epoch that the request has from the metadata.
            List<Integer> epochs = epochs(topic);
            List<Long> offsets = offsets(topic, epochs.size(), kind, Isolation.UNCOMMITTED);
            if (epochs.equals(epochs(topic))) {
                return IntStream.range(0, epochs.size())
                        .mapToObj(i -> new End(offsets.get(i), epochs.get(i)))
                        .toList();
            }
            if (attempt == ATTEMPTS_MAX) {
                throw failure(
                        ErrorCode.LEADER_NOT_AVAILABLE,
                        "the leaders of topic %s keep changing: retry".formatted(topic.name()));
            }
        }
    }

    private List<Integer> epochs(TopicImage topic) {
        if (!(metadata.image().topic(topic.id()) instanceof TopicImage now)) {
            throw failure(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic %s has been deleted: repeat the erasure".formatted(topic.name()));
        }
        return now.partitions().stream().map(PartitionImage::leaderEpoch).toList();
    }

    /** Of the first partitions, in their order. */
    List<Long> offsets(TopicImage topic, int count, long timestampMs, Isolation isolation) {
        List<TopicPartition> partitions =
                IntStream.range(0, count)
                        .mapToObj(i -> new TopicPartition(topic.name(), i))
                        .toList();
        for (int attempt = 1; ; attempt++) {
            var results = reader.offsets(partitions, timestampMs, isolation).join();
            List<Long> offsets = new ArrayList<>();
            for (TopicPartition each : partitions) {
                switch (Objects.requireNonNull(results.get(each))) {
                    case CallResult.Success<Long>(Long offset) -> offsets.add(offset);
                    case CallResult.Failure<Long>(Rejection why) -> {
                        if (attempt == ATTEMPTS_MAX || !Read.isRetriable(why)) {
                            throw failure(
                                    why.reason(),
                                    "partition %s cannot be read, so the erasure cannot start: %s"
                                            .formatted(each, why.message()));
                        }
                    }
                }
            }
            if (offsets.size() == count) {
                return offsets;
            }
            pause(attempt);
        }
    }

    void pause(int attempt) {
        reader.sleeper().sleep(BACKOFF.delayMs(attempt));
    }

    /**
     * @param from by partition; what retention has deleted is skipped
     */
    void scan(
            TopicImage topic,
            List<Long> from,
            List<Long> to,
            Isolation isolation,
            Progress progress,
            Visitor visitor)
            throws InterruptedException {
        List<Long> starts = offsets(topic, to.size(), PartitionReader.EARLIEST, isolation);
        Map<TopicPartition, Long> positions = new HashMap<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (int i = 0; i < to.size(); i++) {
            var partition = new TopicPartition(topic.name(), i);
            positions.put(partition, Math.max(starts.get(i), from.get(i)));
            ends.put(partition, to.get(i));
        }
        var plan =
                new SearchPlan(
                        new ResumeToken(positions),
                        ends,
                        new RecordFilter(List.of()),
                        Long.MAX_VALUE,
                        Long.MAX_VALUE,
                        isolation,
                        Map.of());
        var sink =
                new MatchSink() {
                    @Override
                    public void begin(TopicPartition partition, Map<TopicPartition, Long> at) {}

                    @Override
                    public boolean add(BatchReader record) throws CorruptBatchException {
                        visitor.visit(record);
                        return true;
                    }
                };
        try (Search search = searches.begin(plan)) {
            while (!search.isEnded()) {
                SearchProgress now = search.progress();
                progress.report("scanning " + topic.name(), now.records(), now.total());
                if (search.step(sink) instanceof Rejection why) {
                    throw failure(
                            why.reason(),
                            "topic %s cannot be scanned, so the erasure cannot start: %s"
                                    .formatted(topic.name(), why.message()));
                }
            }
        }
    }

    static ProblemException failure(ErrorCode reason, String message) {
        return new ProblemException(Problem.of(new Rejection(reason, message)));
    }
}

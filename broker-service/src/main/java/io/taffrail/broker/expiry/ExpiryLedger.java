package io.taffrail.broker.expiry;

import io.taffrail.kernel.metadata.Loss;
import io.taffrail.protocol.wire.ExpiredOffsetsRequest;
import io.taffrail.protocol.wire.ExpiredOffsetsResponse;
import io.taffrail.protocol.wire.ExpiredRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The latest offsets that expired in the partitions that this broker has led. Purges and compaction
 * add nothing, so they are never reported as losses. Thread-safe.
 */
public final class ExpiryLedger {
    static final int RANGES_MAX = 20_000;
    static final int RANGES_PER_SOURCE = 4;
    static final long KEPT_MS = 86_400_000;
    private static final int RANGES_PER_RESPONSE = 5_000;

    private record Source(Loss.Key key, int partition) {
        static Source of(ExpiredRange range) {
            return new Source(range.loss().key(), range.loss().range().partition());
        }
    }

    private final UUID incarnation;
    private final NavigableMap<Long, ExpiredRange> bySequence = new TreeMap<>();

    /** The sequence numbers of each source's ranges, in the order of their offsets. */
    private final Map<Source, List<Long>> bySource = new HashMap<>();

    private long sequence;
    private Runnable onAdded = () -> {};

    /**
     * @param incarnation distinguishes this run's sequence numbers
     */
    public ExpiryLedger(UUID incarnation) {
        this.incarnation = incarnation;
    }

    /** The listener must not block. */
    synchronized void listen(Runnable listener) {
        onAdded = listener;
    }

    public synchronized void add(ExpiredRange range) {
        List<Long> known = bySource.computeIfAbsent(Source.of(range), _ -> new ArrayList<>(1));
        boolean isLateWrite = range.loss().key().kind() == Loss.Kind.LATE_WRITE;
        // An import must not rewrite the file for each batch.
        boolean needsSave = !isLateWrite || known.isEmpty();
        known.add(append(range));
        if (known.size() > (isLateWrite ? 1 : RANGES_PER_SOURCE)) {
            ExpiredRange first = Objects.requireNonNull(bySequence.remove(known.removeFirst()));
            bySequence.put(known.getFirst(), at(known.getFirst()).after(first));
        }
        while (bySequence.size() > RANGES_MAX
                || at(bySequence.firstKey()).loss().timeMs() < range.loss().timeMs() - KEPT_MS) {
            removeOldest();
        }
        if (needsSave) {
            onAdded.run();
        }
    }

    private long append(ExpiredRange range) {
        bySequence.put(++sequence, range);
        return sequence;
    }

    private ExpiredRange at(long number) {
        return Objects.requireNonNull(bySequence.get(number));
    }

    private void removeOldest() {
        Map.Entry<Long, ExpiredRange> oldest = bySequence.pollFirstEntry();
        bySource.computeIfPresent(
                Source.of(oldest.getValue()),
                (_, known) -> {
                    known.remove(oldest.getKey());
                    return known.isEmpty() ? null : known;
                });
    }

    private List<Long> deletions(UUID topicId, int partition) {
        return bySource.getOrDefault(
                new Source(new Loss.Key(topicId, "", Loss.Kind.UNCOMMITTED), partition), List.of());
    }

    /** A consumer has requested an offset below the log start. */
    public synchronized void onMissed(UUID topicId, int partition, long offset, long nowMs) {
        List<Long> known = deletions(topicId, partition);
        for (int i = 0; i < known.size(); i++) {
            ExpiredRange range = at(known.get(i));
            ExpiredRange missed = range.with(new ExpiredRange.Miss(offset, nowMs));
            if (!missed.equals(range)) {
                bySequence.remove(known.get(i));
                known.set(i, append(missed));
            }
        }
    }

    /** A queue has dropped unfinished offsets. Adds those that retention deleted. */
    public synchronized void onDropped(UUID topicId, String group, Loss.Range dropped, long nowMs) {
        List<ExpiredRange> expired =
                deletions(topicId, dropped.partition()).stream()
                        .map(this::at)
                        .filter(each ->
                                each.endOffset() > dropped.startOffset()
                                        && each.startOffset() < dropped.endOffset())
                        .toList();
        if (!expired.isEmpty()) {
            long start = Math.max(dropped.startOffset(), expired.getFirst().startOffset());
            long end = Math.min(dropped.endOffset(), expired.getLast().endOffset());
            add(
                    ExpiredRange.of(
                            new Loss(
                                    new Loss.Key(topicId, group, Loss.Kind.UNFINISHED),
                                    nowMs,
                                    new Loss.Range(
                                            dropped.partition(),
                                            start,
                                            end,
                                            Math.min(dropped.count(), end - start)))));
        }
    }

    public synchronized ExpiredOffsetsResponse after(ExpiredOffsetsRequest request) {
        long last = request.incarnation().equals(incarnation) ? request.sequence() : 0;
        List<ExpiredRange> ranges = new ArrayList<>();
        for (var each : bySequence.tailMap(last, false).entrySet()) {
            if (ranges.size() == RANGES_PER_RESPONSE) {
                break;
            }
            ranges.add(each.getValue());
            last = each.getKey();
        }
        return new ExpiredOffsetsResponse(new ExpiredOffsetsRequest(incarnation, last), ranges);
    }

    synchronized List<ExpiredRange> all() {
        return List.copyOf(bySequence.values());
    }
}

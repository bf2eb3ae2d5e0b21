package io.taffrail.faults;

import io.taffrail.faults.Gaps.Gap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The longest gaps of one round. A gap that is still open ends with the round. */
record RoundGaps(List<Gap> writers, List<Gap> readers) {

    static RoundGaps of(ClientHistory history, Round round) {
        Map<String, List<ReadRecord>> readers = history.byReader();
        readers.keySet().retainAll(Set.of(KafkaReader.NAME, SseReader.NAME));
        // Ignore added partitions, which have no records before they exist.
        readers.values()
                .forEach(records ->
                        records.removeIf(each -> each.partition() >= RecordedLoad.PARTITIONS));
        return new RoundGaps(
                Gaps.ofWriters(
                        history.operations().stream()
                                .filter(each ->
                                        (!each.client().startsWith("ballast")
                                                        && !each.client().equals(UploadWriter.NAME)
                                                        && each.partition()
                                                                < RecordedLoad.PARTITIONS)
                                                || each.client().equals(RestWriter.NAME))
                                .toList(),
                        round.fromNs(),
                        round.toNs()),
                Gaps.ofReaders(readers, round.fromNs(), round.toNs()));
    }

    /** The longest gap of the matching clients in milliseconds, or 0 if there are none. */
    private static long longestMs(List<Gap> gaps, Predicate<String> client) {
        return gaps.stream()
                .filter(each -> client.test(each.client()))
                .mapToLong(Gap::lengthMs)
                .max()
                .orElse(0);
    }

    long kafkaMs() {
        return longestMs(writers, client -> !client.equals(RestWriter.NAME));
    }

    long restMs() {
        return longestMs(writers, RestWriter.NAME::equals);
    }

    long readerMs() {
        return longestMs(readers, client -> true);
    }

    @Override
    public String toString() {
        return "%s; %s".formatted(writers, readers);
    }
}

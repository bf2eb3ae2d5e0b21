package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.ClientHistory.Purge;
import io.taffrail.faults.ClientHistory.Reader;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what one reader received from one partition with the log, by the reader's guarantee.
 * Pure.
 */
final class ReaderChecker {

    private final ClientHistory history;
    private final Reader reader;
    private final List<ReadRecord> received;
    private final NavigableMap<Long, ReadRecord> log = new TreeMap<>();
    private final CheckResult result;

    private ReaderChecker(
            ClientHistory history,
            Reader reader,
            List<ReadRecord> received,
            List<ReadRecord> log,
            CheckResult result) {
        this.history = history;
        this.reader = reader;
        this.received = received;
        this.result = result;
        log.forEach(each -> this.log.put(each.offset(), each));
    }

    static void check(ClientHistory history, Predicate<Reader> selected, CheckResult result) {
        Map<String, List<ReadRecord>> byReader = history.byReader();
        Set<Integer> partitions = new TreeSet<>();
        byReader.values()
                .forEach(records -> records.forEach(each -> partitions.add(each.partition())));
        Set<String> aborted =
                history.operations().stream()
                        .filter(each -> each.outcome() == Outcome.ABORTED)
                        .map(WriteOperation::value)
                        .collect(Collectors.toSet());
        for (Reader reader : history.readers().stream().filter(selected).toList()) {
            boolean isCommitted = reader.delivery() != DeliveryGuarantee.UNCOMMITTED;
            List<ReadRecord> log =
                    byReader.getOrDefault(
                            isCommitted ? ClientHistory.FINAL : ClientHistory.STORED, List.of());
            List<ReadRecord> received = byReader.getOrDefault(reader.name(), List.of());
            for (int partition : partitions) {
                var checker =
                        new ReaderChecker(
                                history,
                                reader,
                                in(partition, received),
                                in(partition, log),
                                result);
                checker.checkRecords(isCommitted ? aborted : Set.of());
                switch (reader.delivery()) {
                    case EXACTLY_ONCE, UNCOMMITTED -> checker.checkSequence(false);
                    case AT_LEAST_ONCE, AUTO_COMMIT -> checker.checkSequence(true);
                    case KEY_ORDER, TARGETED -> checker.checkJobs(true);
                    case ANY_ORDER -> checker.checkJobs(false);
                }
            }
        }
    }

    private static List<ReadRecord> in(int partition, List<ReadRecord> records) {
        return records.stream().filter(each -> each.partition() == partition).toList();
    }

    private void checkRecords(Set<String> aborted) {
        for (ReadRecord each : received) {
            ReadRecord stored = log.get(each.offset());
            if (aborted.contains(each.value())) {
                report(Violation.ABORTED_READ, "received the aborted record", each);
            } else if (stored == null) {
                report(
                        Violation.INCONSISTENT,
                        "received a record that is aborted or not in the log:",
                        each);
            } else if (!stored.value().equals(each.value()) || !stored.key().equals(each.key())) {
                report(Violation.INCONSISTENT, "received, instead of " + stored + ",", each);
            } else if (wasPurgedBeforeStart(each)) {
                report(Violation.PURGED_READ, "started after the purge and received", each);
            }
        }
    }

    private void checkSequence(boolean mayRepeat) {
        long highest = -1;
        long highestNs = Long.MIN_VALUE;
        for (ReadRecord each : received) {
            if (each.offset() > highest) {
                List<ReadRecord> skipped =
                        required(
                                log.subMap(highest, false, each.offset(), false).values(),
                                new Interval(highestNs, each.atNs()));
                if (!skipped.isEmpty()) {
                    report(
                            Violation.SKIPPED,
                            "skipped " + skipped.size() + " records before",
                            each);
                }
                highest = each.offset();
                highestNs = each.atNs();
            } else if (!mayRepeat) {
                report(Violation.WENT_BACK, "returned from offset " + highest + " to", each);
            }
        }
        required(log.tailMap(highest, false).values(), new Interval(highestNs, Long.MAX_VALUE))
                .forEach(each -> report(Violation.UNSEEN, "never received", each));
    }

    /** Returns those records skipped during the period that the reader was required to receive. */
    private List<ReadRecord> required(Collection<ReadRecord> missed, Interval period) {
        if (missed.isEmpty()
                || (reader.delivery() == DeliveryGuarantee.AUTO_COMMIT
                        && wasDisconnected(period))) {
            return List.of();
        }
        return missed.stream()
                .filter(each -> !wasPurgedBeforeStart(each))
                .filter(each ->
                        !reader.isSlow()
                                || purges(each).noneMatch(purge -> purge.fromNs() < period.toNs()))
                .toList();
    }

    private boolean wasDisconnected(Interval period) {
        return history.disconnects().stream()
                .anyMatch(each ->
                        each.reader().equals(reader.name())
                                && period.contains(each.connection().toNs()));
    }

    private boolean wasPurgedBeforeStart(ReadRecord record) {
        return purges(record).anyMatch(purge -> purge.toNs() < reader.startNs());
    }

    private Stream<Interval> purges(ReadRecord record) {
        return history.purgesOf(record.partition(), record.offset()).map(Purge::request);
    }

    /** Only first deliveries are ordered: a request whose lock has expired can still arrive. */
    private void checkJobs(boolean isOrderedByKey) {
        Map<Long, ReadRecord> unseen = new TreeMap<>(log);
        Map<String, Long> highest = new HashMap<>();
        for (ReadRecord each : received) {
            boolean isFirst = unseen.remove(each.offset()) != null;
            if (isFirst
                    && isOrderedByKey
                    && !each.key().isEmpty()
                    && highest.merge(each.key(), each.offset(), Math::max) > each.offset()) {
                report(
                        Violation.REORDERED,
                        "received a later record of " + each.key() + " before",
                        each);
            }
        }
        unseen.values().stream()
                .filter(each ->
                        reader.delivery() != DeliveryGuarantee.TARGETED
                                || TargetReceiver.hasTarget(each.key()))
                .forEach(each -> report(Violation.UNSEEN, "never received", each));
    }

    private void report(Violation violation, String what, ReadRecord record) {
        result.add(violation, reader.name() + " " + what + " " + record.describe(), record.atNs());
    }
}

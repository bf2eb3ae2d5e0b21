package io.taffrail.faults;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The checker's findings: a count and a few descriptions for each kind of violation. */
final class CheckResult {

    private static final int FINDINGS_PER_KIND_MAX = 5;

    /** The kinds of violations. */
    enum Violation {
        /** An acknowledged record is not in the log. */
        LOST,
        /** A record in the log was never delivered to a reader or to any worker of a queue. */
        UNSEEN,
        /** A record of an idempotent client is in the log twice. */
        DUPLICATED,
        /** A client's records are out of order within a partition. */
        REORDERED,
        /** Two clients got different records for one offset. */
        INCONSISTENT,
        /** A reader received the same offset again, or an older one. */
        WENT_BACK,
        /** A reader skipped an offset. */
        SKIPPED,
        /** A record was read that no client sent. */
        INVENTED,
        /** Only some records of a transaction are committed. */
        PARTIAL,
        /** A conditional write replaced a record that its client had not read. */
        LOST_UPDATE,
        /** A table read missed a write that was acknowledged before it. */
        STALE,
        /** A {@code read_committed} consumer received an aborted record. */
        ABORTED_READ,
        /** A reader that started after a purge received a purged record. */
        PURGED_READ,
        /** A healthy gateway disconnected a client that kept reading. */
        DROPPED,
        /** A writer made no progress on a healthy topic. */
        UNAVAILABLE,
        /** A topic below {@code min.insync.replicas} acknowledged a write. */
        UNDER_REPLICATED,
        /** A group or queue still reports a backlog at the end. */
        NOT_DRAINED,
        /** No alert fired for a stalled group. */
        ALERT_MISSING,
        /** An alert is still firing at the end. */
        ALERT_UNRESOLVED,
        /** The overview says something about reads or writes that a request has disproved. */
        MISDIAGNOSED,
        /** The dashboard or the health report has not followed a change. */
        OUTDATED_VIEW,
        /** A healthy cluster rejected a valid request, or did not respond to it. */
        REQUEST_FAILED,
        /** A resource of a node keeps growing under a constant workload. */
        GROWING,
        /** A standby's records or offsets differ from those of the cluster that it mirrors. */
        MISCOPIED,
        /** A node exited although no fault stopped it. */
        EXITED,
        /** The cluster did not recover, or a step of the run failed. */
        INCOMPLETE
    }

    /**
     * One violation.
     *
     * @param atNs the {@link System#nanoTime} at which the record was acknowledged or read
     */
    record Finding(Violation violation, String what, long atNs) {
        @Override
        public String toString() {
            return violation + ": " + what;
        }
    }

    private final Map<Violation, Integer> counts = new EnumMap<>(Violation.class);
    private final List<Finding> findings = new ArrayList<>();

    void add(Violation violation, String what, long atNs) {
        int count = counts.merge(violation, 1, Integer::sum);
        if (count <= FINDINGS_PER_KIND_MAX) {
            findings.add(new Finding(violation, what, atNs));
        }
    }

    void addAll(CheckResult other) {
        other.counts.forEach((violation, count) -> counts.merge(violation, count, Integer::sum));
        findings.addAll(other.findings);
    }

    int count(Violation violation) {
        return counts.getOrDefault(violation, 0);
    }

    boolean isClean() {
        return counts.isEmpty();
    }

    /** The first few findings of each kind. */
    List<Finding> findings() {
        return findings;
    }

    @Override
    public String toString() {
        return isClean() ? "clean" : counts.toString();
    }
}

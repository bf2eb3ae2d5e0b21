package io.taffrail.gateway.canary;

import java.util.List;

/**
 * The result of a failover test, in milliseconds, as measured by the gateway that ran it.
 *
 * @param fromBroker the previous leader
 * @param toBroker the new leader
 * @param electedMs the time from the request until this gateway saw the new leader
 * @param gapMs the longest time after the request without a record
 * @param usualGapMs the longest time before the request without a record, under the same load
 * @param came the number of records that were acknowledged and read back
 * @param failed the number of records that were rejected or timed out; a producer would have
 *     retried them
 * @param arrivalsMs when each record was read back, relative to the request; negative before it
 */
public record DrillReport(
        int fromBroker,
        int toBroker,
        double electedMs,
        double gapMs,
        double usualGapMs,
        int came,
        int failed,
        List<Double> arrivalsMs) {

    public DrillReport {
        arrivalsMs = List.copyOf(arrivalsMs);
    }
}

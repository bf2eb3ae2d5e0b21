package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.FailoverHttpClient.Response;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Schedules records with idempotency keys, and cancels some of them at about their time. A
 * cancelled record has the outcome ABORTED.
 */
record ScheduledWrites(RecordedTopic topic) {

    static final String NAME = "scheduled";
    private static final int CANCEL_EVERY = 4;

    void run(Clients clients, long periodNs) {
        try (var http = topic.endpoints().http()) {
            for (long number = 0; clients.proceedAfter(periodNs); number++) {
                long startNs = System.nanoTime();
                topic.history().begin(NAME, number);
                Outcome outcome = write(http, number);
                topic.history()
                        .add(
                                new WriteOperation(
                                        NAME,
                                        number,
                                        -1,
                                        startNs,
                                        System.nanoTime(),
                                        outcome,
                                        -1,
                                        false));
                http.switchGateway();
            }
        }
    }

    private Outcome write(FailoverHttpClient http, long number) {
        String value = NAME + ":" + number;
        boolean cancels = number % CANCEL_EVERY == CANCEL_EVERY - 1;
        String delay = (cancels ? number % 7 * 20 : number % 11 * 200) + "ms";
        Response stored =
                http.sendUntilKnown(
                        "POST",
                        path("records?key=" + number),
                        value,
                        "Content-Type",
                        "text/plain",
                        "Idempotency-Key",
                        value,
                        "Deliver-After",
                        delay,
                        "Deliver-Id",
                        Long.toString(number));
        if (!cancels || stored.outcome() != Outcome.OK) {
            return stored.outcome();
        }
        Response cancelled =
                http.sendUntilKnown(
                        "DELETE", path("scheduled/" + number), "", "Accept", "application/json");
        return cancelled.status() == 200
                ? Outcome.ABORTED
                : cancelled.status() == 404 ? Outcome.OK : Outcome.UNKNOWN;
    }

    private String path(String rest) {
        return "/topics/" + topic.name() + "/" + rest;
    }

    /** Asks every gateway, because all but the owner must forward the request. */
    void checkDrained(CheckResult result) {
        for (String gateway : topic.endpoints().gateways()) {
            try (var http = new FailoverHttpClient(List.of(gateway))) {
                Response counts =
                        http.send(
                                "GET", path("scheduled?limit=0"), "", "Accept", "application/json");
                if (counts.status() != 200 || counts.number("pending", 0) != 0) {
                    result.add(
                            Violation.NOT_DRAINED,
                            "%s reports %s for the schedule of %s"
                                    .formatted(gateway, counts, topic.name()),
                            System.nanoTime());
                }
            }
        }
    }

    /** Checks the operations against the committed records. Pure. */
    static void check(List<WriteOperation> operations, List<ReadRecord> log, CheckResult result) {
        Map<String, List<ReadRecord>> stored =
                log.stream().collect(Collectors.groupingBy(ReadRecord::value));
        for (WriteOperation each : operations) {
            List<ReadRecord> records = stored.getOrDefault(each.value(), List.of());
            if (records.size() > 1) {
                result.add(Violation.DUPLICATED, records.toString(), each.endNs());
            } else if (each.outcome() == Outcome.OK && records.isEmpty()) {
                result.add(
                        Violation.LOST, each + " was scheduled, and not cancelled", each.endNs());
            } else if (!records.isEmpty()
                    && (each.outcome() == Outcome.ABORTED || each.outcome() == Outcome.FAILED)) {
                result.add(
                        Violation.INCONSISTENT, each + " is delivered as " + records, each.endNs());
            }
        }
    }
}

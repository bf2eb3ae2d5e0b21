package io.taffrail.broker.api;

import io.taffrail.broker.partition.ReplicaReports;
import io.taffrail.kernel.metadata.ReplicaReport;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.wire.ReportReplicasRequest;
import io.taffrail.protocol.wire.ReportReplicasResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.IntConsumer;

/**
 * Sends replica reports as ReportReplicas requests. One request is in flight at a time, and the
 * next carries all reports that have accumulated.
 */
public final class WireReplicaReports implements ReplicaReports {

    private static final int TIMEOUT_MS = 5_000;
    private static final int REPORTS_MAX = 2_000;

    private final ControllerLink link;
    private final int localId;
    private final Loop loop;

    // Owned by the loop. A partition has at most one report here.
    private final Queue<Pending> waiting = new ArrayDeque<>();
    private boolean isSending;

    private record Pending(ReplicaReport report, IntConsumer onOutcome) {}

    public WireReplicaReports(ControllerLink link, int localId, Loop loop) {
        this.link = link;
        this.localId = localId;
        this.loop = loop;
    }

    @Override
    public void send(ReplicaReport report, IntConsumer onOutcome) {
        loop.execute(() -> {
            waiting.add(new Pending(report, onOutcome));
            loop.whenIdle(this::sendWaiting);
        });
    }

    private void sendWaiting() {
        if (isSending || waiting.isEmpty()) {
            return;
        }
        isSending = true;
        var sent = new ArrayList<Pending>();
        while (!waiting.isEmpty() && sent.size() < REPORTS_MAX) {
            sent.add(waiting.remove());
        }
        link.send(
                        new ReportReplicasRequest(
                                localId,
                                link.nodeEpoch(),
                                sent.stream().map(Pending::report).toList()),
                        TIMEOUT_MS,
                        ReportReplicasResponse.class)
                .whenComplete((response, _) ->
                        loop.execute(() ->
                                onResponse(
                                        sent,
                                        response == null
                                                ? List.of()
                                                : response.partitionEpochs())));
    }

    private void onResponse(List<Pending> sent, List<Integer> epochs) {
        isSending = false;
        for (int i = 0; i < sent.size(); i++) {
            sent.get(i)
                    .onOutcome()
                    .accept(i < epochs.size() ? epochs.get(i) : ReplicaReport.REJECTED);
        }
        sendWaiting();
    }
}

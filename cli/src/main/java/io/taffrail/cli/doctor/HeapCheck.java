package io.taffrail.cli.doctor;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.kernel.runtime.ThreadCounts;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Finds the brokers whose heap is too small to use their cores. */
final class HeapCheck {
    private static final String STEP = "heap";

    private HeapCheck() {}

    static List<StepResult> run(GatewayClient gateway) throws InterruptedException {
        try {
            var results = new ArrayList<StepResult>();
            for (String id : gateway.get("/ui/v1/nodes").path("brokers").propertyNames()) {
                results.add(
                        of(
                                id,
                                gateway.find("/ui/v1/brokers/" + id + "?limit=1")
                                        .orElse(MissingNode.getInstance())));
            }
            return results;
        } catch (CommandFailure e) {
            return List.of(
                    StepResult.skipped(
                            STEP, "skipped because the gateway does not describe the brokers"));
        }
    }

    private static StepResult of(String id, JsonNode broker) {
        var threads =
                new ThreadCounts(
                        broker.path("cores").asInt(0),
                        broker.path("jvm").path("heapMaxBytes").asLong(0));
        if (threads.cores() == 0 || threads.heapBytes() == 0) {
            return StepResult.skipped(
                    STEP, "broker " + id + " has not reported its cores and heap");
        }
        if (!threads.isLimitedByHeap()) {
            return StepResult.ok(STEP, "broker " + id + " can use all its threads");
        }
        return StepResult.advice(
                STEP,
                "broker %s has %d cores, but its heap of %d MB allows only %d threads of each kind"
                        .formatted(
                                id,
                                threads.cores(),
                                threads.heapBytes() >> 20,
                                threads.partitionLoops()),
                "For more throughput, give all brokers at least TAFFRAIL_HEAP=%dg and TAFFRAIL_DIRECT_MEMORY=%<dg. See docs/guides/sizing.md."
                        .formatted(threads.wantedHeapGigabytes()));
    }
}

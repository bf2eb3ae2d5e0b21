package io.taffrail.cli.doctor;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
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
        JsonNode machine = broker.path("machine");
        if (!machine.isObject()) {
            return StepResult.skipped(
                    STEP, "broker " + id + " has not reported its cores and heap");
        }
        if (!machine.hasNonNull("wantedHeapGb")) {
            return StepResult.ok(STEP, "broker " + id + " can use all its threads");
        }
        return StepResult.advice(
                STEP,
                "broker %s has %d cores, but its heap of %d MB allows only %d threads of each kind"
                        .formatted(
                                id,
                                machine.path("cores").asInt(),
                                broker.path("jvm").path("heapMaxBytes").asLong(0) >> 20,
                                machine.path("threads").asInt()),
                "For more throughput, give all brokers at least TAFFRAIL_HEAP=%dg and TAFFRAIL_DIRECT_MEMORY=%<dg. See docs/guides/sizing.md."
                        .formatted(machine.path("wantedHeapGb").asInt()));
    }
}

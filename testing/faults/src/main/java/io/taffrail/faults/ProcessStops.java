package io.taffrail.faults;

import io.taffrail.faults.Fault.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Faults that kill processes or stop them gracefully. */
final class ProcessStops {

    private ProcessStops() {}

    static List<Fault> all() {
        List<Fault> all = new ArrayList<>();
        for (FaultTarget role : FaultTarget.values()) {
            all.add(
                    Fault.of(
                            "kill",
                            role,
                            context -> {
                                context.kill(List.of(role.in(context)));
                                context.keepDown();
                            }));
            all.add(
                    Fault.of(
                            "restart",
                            role,
                            context -> {
                                context.stopGracefully(role.in(context));
                                context.load().checkWritable();
                            }));
        }
        all.add(
                Fault.of(
                        "kill-brokers",
                        "all brokers at once",
                        context -> context.killAndRestart(context.cluster().nodes("broker"))));
        all.add(
                Fault.of(
                        "kill-all",
                        "all nodes at once",
                        context -> context.killAndRestart(context.cluster().nodes())));
        all.add(
                Fault.of(
                                "rolling-restart",
                                "all eight nodes",
                                context -> context.cluster().rollingRestart())
                        .with(Trait.NEEDS_PLAINTEXT));
        all.add(
                Fault.of(
                        "restart-each",
                        "every node in turn",
                        context -> restartInTurn(context, context.cluster().nodes())));
        all.add(
                Fault.of(
                        "restart-controllers",
                        "every controller in turn",
                        context -> restartInTurn(context, context.cluster().nodes("controller"))));
        all.add(
                Fault.of(
                        "elections",
                        "the active controller: three restarts and two kills",
                        ProcessStops::elect));
        return all;
    }

    private static void restartInTurn(FaultContext context, List<Node> nodes)
            throws IOException, InterruptedException {
        for (Node each : nodes) {
            context.stopGracefully(each);
            each.start();
            FaultCluster.awaitNode(each, "ready", each::isReady);
        }
    }

    private static void elect(FaultContext context) throws IOException, InterruptedException {
        for (int i = 0; i < 3; i++) {
            restartInTurn(context, List.of(context.cluster().activeController()));
        }
        for (int i = 0; i < 2; i++) {
            Node active = context.cluster().activeController();
            context.kill(List.of(active));
            context.cluster().activeController();
            active.start();
            FaultCluster.awaitNode(active, "ready", active::isReady);
        }
    }
}

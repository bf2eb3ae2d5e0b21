package io.taffrail.bench.faults;

import io.taffrail.bench.faults.Fault.Trait;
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
        return all;
    }
}

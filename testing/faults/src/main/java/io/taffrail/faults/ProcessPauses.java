package io.taffrail.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Faults that suspend a process with SIGSTOP, either permanently or, together with its children,
 * for a while.
 */
final class ProcessPauses {

    private static final int[] LENGTHS_S = {3, 15, 60};

    private ProcessPauses() {}

    static List<Fault> all() {
        List<Fault> all = new ArrayList<>();
        for (FaultTarget role : FaultTarget.values()) {
            all.add(
                    Fault.of(
                            "stop-" + role.label(),
                            role.label() + ", SIGSTOP to its process alone",
                            context -> context.stopProcess(role.in(context))));
        }
        for (int seconds : LENGTHS_S) {
            for (FaultTarget role : FaultTarget.values()) {
                all.add(
                        Fault.of(
                                "pause-" + seconds,
                                role,
                                context -> context.pause(role.in(context), seconds)));
            }
        }
        all.add(
                Fault.of(
                        "pause-coordinators",
                        "each gateway in turn, for 5 s",
                        ProcessPauses::pauseCoordinators));
        return all;
    }

    private static void pauseCoordinators(FaultContext context)
            throws IOException, InterruptedException {
        for (Node gateway : context.cluster().nodes("gateway")) {
            context.pause(gateway, 5);
            context.cluster().awaitHealthy();
        }
    }
}

package io.taffrail.bench.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Faults that change the clock of a running node, using Debian's libfaketime. */
final class Clocks {

    private static final int HOUR_S = 3_600;
    private static final int SKEWED_S = 6;
    private static final int RESTORED_S = 2;

    private Clocks() {}

    static List<Fault> all() {
        return List.of(
                clock("clock-forward", FaultTarget.LEADER, "broker", HOUR_S),
                clock("clock-back", FaultTarget.LEADER, "broker", -HOUR_S),
                clock("clock-forward-controller", FaultTarget.CONTROLLER, "controller", HOUR_S),
                clock("clock-back-controller", FaultTarget.CONTROLLER, "controller", -HOUR_S));
    }

    /** First restarts all nodes of the kind with libfaketime, one at a time. */
    private static Fault clock(String name, FaultTarget role, String kind, int seconds) {
        String title = role == FaultTarget.CONTROLLER ? "active controller" : role.label();
        return Fault.of(
                        name,
                        title + ", by an hour, while it leads",
                        context -> {
                            requireFakeClock(role.in(context));
                            Path file = file(role.in(context));
                            Files.writeString(file, (seconds > 0 ? "+" : "") + seconds);
                            context.sleep(SKEWED_S);
                            Files.writeString(file, "+0");
                            context.sleep(RESTORED_S);
                        })
                .withPreparation(context -> {
                    for (Node each : context.cluster().nodes(kind)) {
                        Files.writeString(file(each), "+0");
                        each.addVariables(environment(file(each)));
                        restart(context, each);
                    }
                })
                .withCleanUp(context -> {
                    for (Node each : context.cluster().nodes(kind)) {
                        each.addVariables(Map.of("LD_PRELOAD", ""));
                        restart(context, each);
                        Files.deleteIfExists(file(each));
                    }
                });
    }

    /** The dynamic linker ignores a missing library, and the fault would then have no effect. */
    private static void requireFakeClock(Node node) throws IOException {
        long pid =
                node.handle()
                        .orElseThrow(() -> new IOException(node.name() + " is not running"))
                        .pid();
        if (!Files.readString(Path.of("/proc/" + pid + "/maps")).contains("libfaketime")) {
            throw new IllegalStateException(
                    node.name()
                            + " has not loaded libfaketime: install faketime, and do not mix clock faults with rolling-restart or join");
        }
    }

    private static Path file(Node node) {
        return node.data().resolveSibling("clock");
    }

    private static void restart(FaultContext context, Node node)
            throws IOException, InterruptedException {
        context.kill(List.of(node));
        node.start();
        context.cluster().awaitHealthy();
    }

    private static Map<String, String> environment(Path file) {
        return Map.of(
                "LD_PRELOAD",
                "/usr/$LIB/faketime/libfaketimeMT.so.1",
                "FAKETIME_TIMESTAMP_FILE",
                file.toString(),
                "FAKETIME_NO_CACHE",
                "1",
                "DONT_FAKE_MONOTONIC",
                "1",
                // The JVM waits on the monotonic clock. With libfaketime's workaround for other
                // programs, its waits would return immediately.
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0");
    }
}

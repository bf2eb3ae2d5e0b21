package io.taffrail.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Faults that change the clock of a running node, using Debian's libfaketime. */
final class Clocks {

    private static final int HOUR_S = 3_600;

    /** Less than the timeout of the workload's longest transactions. */
    private static final int GATEWAY_S = 120;

    private static final int SKEWED_S = 6;
    private static final int RESTORED_S = 2;

    private Clocks() {}

    static List<Fault> all() {
        return List.of(
                clock("clock-forward", FaultTarget.LEADER, "broker", HOUR_S),
                clock("clock-back", FaultTarget.LEADER, "broker", -HOUR_S),
                clock("clock-forward-controller", FaultTarget.CONTROLLER, "controller", HOUR_S),
                clock("clock-back-controller", FaultTarget.CONTROLLER, "controller", -HOUR_S),
                clock("clock-forward-gateway", FaultTarget.GATEWAY, "gateway", GATEWAY_S),
                clock("clock-back-gateway", FaultTarget.GATEWAY, "gateway", -GATEWAY_S));
    }

    /** First restarts the nodes of the kind that do not have libfaketime yet, one at a time. */
    private static Fault clock(String name, FaultTarget role, String kind, int seconds) {
        String title = role == FaultTarget.CONTROLLER ? "active controller" : role.label();
        return Fault.of(
                        name,
                        "%s, by %d minutes".formatted(title, Math.abs(seconds) / 60),
                        context -> {
                            var views = new Views(context);
                            long earlierMs = nowMs(role.in(context)) - 2_000L * HOUR_S;
                            step(role.in(context), seconds);
                            context.sleep(SKEWED_S);
                            // The check writes, which would end a quiet period.
                            boolean isQuiet = context.load().writers().isPaused();
                            if (!isQuiet) {
                                views.checkCreation(earlierMs);
                            }
                            step(role.in(context), -seconds);
                            context.sleep(RESTORED_S);
                            if (!isQuiet) {
                                views.checkDeletion();
                            }
                        })
                .withPreparation(context -> {
                    for (Node each : context.cluster().nodes(kind)) {
                        if (Files.notExists(file(each))) {
                            enable(each, 0);
                            restart(context, each);
                        }
                    }
                })
                .withCleanUp(context -> {
                    for (Node each : context.cluster().nodes(kind)) {
                        if (Files.exists(file(each))) {
                            each.addVariables(Map.of("LD_PRELOAD", ""));
                            restart(context, each);
                            Files.delete(file(each));
                        }
                    }
                });
    }

    /** Gives the node an adjustable clock from its next start, this far ahead of the machine's. */
    static void enable(Node node, long offsetS) throws IOException {
        Files.writeString(file(node), "%+d".formatted(offsetS));
        node.addVariables(environment(file(node)));
    }

    /** Steps the node's wall clock, with effect within two seconds. */
    static void step(Node node, long seconds) throws IOException {
        requireFakeClock(node);
        Path written =
                Files.writeString(
                        Path.of(file(node) + ".new"), "%+d".formatted(offsetS(node) + seconds));
        Files.move(written, file(node), StandardCopyOption.ATOMIC_MOVE);
    }

    static long nowMs(Node node) throws IOException {
        return Clock.systemUTC().millis() + 1_000 * offsetS(node);
    }

    /** How far the node's clock is ahead of the machine's. */
    private static long offsetS(Node node) throws IOException {
        return Long.parseLong(Files.readString(file(node)));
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
                "FAKETIME_CACHE_DURATION",
                "1",
                // With other modification times of the jars, the JVM would ignore its startup
                // cache.
                "NO_FAKE_STAT",
                "1",
                "DONT_FAKE_MONOTONIC",
                "1",
                // The JVM waits on the monotonic clock. With libfaketime's workaround for other
                // programs, its waits would return immediately.
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0");
    }
}

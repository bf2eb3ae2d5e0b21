package io.taffrail.faults;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Faults that flip one bit in a file of a stopped controller. */
final class ControllerFlips {

    private ControllerFlips() {}

    static List<Fault> all() {
        return List.of(
                flip("flip-raft-log", "Raft log", false, file -> file.contains("/current/log_")),
                flip(
                        "flip-snapshot",
                        "snapshot",
                        true,
                        file -> file.contains("/sm/snapshot.") && !file.endsWith(".md5")),
                flip("flip-database", "H2 file", false, file -> file.endsWith(".mv.db")));
    }

    /**
     * @param isGraceful whether the controller is stopped gracefully, which leaves a snapshot,
     *     instead of killed
     */
    private static Fault flip(
            String name, String what, boolean isGraceful, Predicate<String> wanted) {
        return Fault.of(
                name,
                "any controller, " + what,
                context -> {
                    Node node =
                            FaultContext.any(
                                    context.cluster().nodes("controller"), context.random());
                    // These entries follow the damage in the log.
                    context.createdTopics().create();
                    if (isGraceful) {
                        context.stopGracefully(node);
                    } else {
                        context.kill(List.of(node));
                    }
                    List<Path> files = BitFlips.files(node, wanted);
                    BitFlips.flip(
                            isGraceful
                                    ? files.getLast()
                                    : FaultContext.any(files, context.random()),
                            context.random());
                    context.createdTopics().create();
                    node.start();
                });
    }
}

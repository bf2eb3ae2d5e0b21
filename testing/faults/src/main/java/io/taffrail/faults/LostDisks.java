package io.taffrail.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Faults in which a node restarts with an empty or outdated data directory. */
final class LostDisks {

    private static final int GONE_S = 2;
    private static final int AGE_S = 8;

    private LostDisks() {}

    static List<Fault> all() {
        List<Fault> all = new ArrayList<>();
        List<FaultTarget> roles =
                List.of(FaultTarget.LEADER, FaultTarget.FOLLOWER, FaultTarget.CONTROLLER);
        for (FaultTarget role : roles) {
            all.add(
                    Fault.of(
                            "wiped-disk" + suffix(role),
                            role.label() + ", killed, its folder deleted",
                            context -> {
                                context.kill(List.of(role.in(context)));
                                ExternalCommand.run(
                                        "rm", "-rf", role.in(context).data().toString());
                                context.sleep(GONE_S);
                            }));
        }
        for (FaultTarget role : roles) {
            all.add(
                    Fault.of(
                            "old-disk" + suffix(role),
                            role.label()
                                    + ", killed, its folder as it was before at least 8 s of load; back at once or after 4 s",
                            context -> restoreOldCopy(context, role.in(context))));
        }
        return all;
    }

    private static String suffix(FaultTarget role) {
        return role == FaultTarget.LEADER ? "" : "-" + role.label();
    }

    /** The copy is taken after a graceful stop, so it is marked as not needing recovery. */
    private static void restoreOldCopy(FaultContext context, Node node)
            throws IOException, InterruptedException {
        Path old = node.data().resolveSibling("data-old");
        context.stopGracefully(node);
        ExternalCommand.run("rm", "-rf", old.toString());
        ExternalCommand.run("cp", "-a", node.data().toString(), old.toString());
        node.start();
        context.cluster().awaitHealthy();
        if (node.role().equals("broker")) {
            // Restore the original leader, so that the records that the node loses are ones that it
            // led.
            context.cluster()
                    .topics()
                    .makeLeader(context.topic(), context.partition(), context.leader());
        }
        context.createdTopics().create();
        context.sleep(AGE_S);
        context.createdTopics().create();
        context.kill(List.of(node));
        ExternalCommand.run("rm", "-rf", node.data().toString());
        Files.move(old, node.data());
        context.maybeSleep();
    }
}

package io.taffrail.bench.faults;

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
        List<Role> roles = List.of(Role.LEADER, Role.FOLLOWER, Role.CONTROLLER);
        for (Role role : roles) {
            all.add(
                    Fault.of(
                            "wiped-disk" + suffix(role),
                            role.word() + ", killed, its folder deleted",
                            context -> {
                                context.kill(List.of(role.in(context)));
                                Shell.run("rm", "-rf", role.in(context).data().toString());
                                context.rest(GONE_S);
                            }));
        }
        for (Role role : roles) {
            all.add(
                    Fault.of(
                            "old-disk" + suffix(role),
                            role.word()
                                    + ", killed, its folder as it was before at least 8 s of load; back at once or after 4 s",
                            context -> putBack(context, role.in(context))));
        }
        return all;
    }

    private static String suffix(Role role) {
        return role == Role.LEADER ? "" : "-" + role.word();
    }

    /** The copy is taken after a graceful stop, so it is marked as not needing recovery. */
    private static void putBack(FaultContext context, Node node)
            throws IOException, InterruptedException {
        Path old = node.data().resolveSibling("data-old");
        context.stopInOrder(node);
        Shell.run("rm", "-rf", old.toString());
        Shell.run("cp", "-a", node.data().toString(), old.toString());
        node.start();
        context.cluster().awaitWhole();
        if (node.role().equals("broker")) {
            // Restore the original leader, so that the records that the node loses are ones that it
            // led.
            context.cluster()
                    .topics()
                    .giveLead(context.topic(), context.partition(), context.leader());
        }
        context.promises().ask();
        context.rest(AGE_S);
        context.promises().ask();
        context.kill(List.of(node));
        Shell.run("rm", "-rf", node.data().toString());
        Files.move(old, node.data());
        context.restPerhaps();
    }
}

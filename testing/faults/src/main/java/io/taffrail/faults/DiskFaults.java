package io.taffrail.faults;

import io.taffrail.faults.Fault.Trait;
import java.io.IOException;
import java.util.List;

/** Faults in which a disk fills up, becomes read-only, hangs, or loses unsynced data. */
final class DiskFaults {

    private static final int FAULT_S = 6;

    private DiskFaults() {}

    static List<Fault> all() {
        return List.of(
                full(
                        "disk-full",
                        "leader, for 6 s",
                        "broker",
                        context -> {
                            context.disks().fill(context.leader());
                            context.sleep(FAULT_S);
                            context.disks().empty(context.leader());
                        }),
                full(
                        "disk-full-controller",
                        "active controller, for 6 s, while topics are made",
                        "controller",
                        context -> {
                            context.disks().fill(context.controller());
                            context.createdTopics().createFor(FAULT_S);
                            context.disks().empty(context.controller());
                        }),
                full(
                        "disk-full-election",
                        "another controller, for 6 s from when the active one is killed",
                        "controller",
                        DiskFaults::electWithFullDisk),
                readOnly("read-only", FaultTarget.LEADER, "broker"),
                readOnly("read-only-controller", FaultTarget.CONTROLLER, "controller"),
                hung(FaultTarget.LEADER, "broker"),
                hung(FaultTarget.FOLLOWER, "broker"),
                hung(FaultTarget.CONTROLLER, "controller"),
                powerLoss("power-loss", "all brokers at once", List.of("broker")),
                powerLoss(
                        "power-loss-both",
                        "all brokers and all controllers at once",
                        List.of("broker", "controller")),
                onLoopDevices(
                        Fault.of(
                                "power-loss-staggered",
                                "all brokers and all controllers at once; the leader returns last",
                                DiskFaults::losePowerAndReturnInTurn),
                        List.of("broker", "controller")));
    }

    private static List<Node> nodes(FaultContext context, List<String> kinds) {
        return kinds.stream()
                .flatMap(kind -> context.cluster().nodes(kind).stream())
                .distinct()
                .toList();
    }

    private static Fault full(String name, String on, String kind, Fault.Step inject) {
        return Fault.of(name, on, inject)
                .with(Trait.NEEDS_ROOT)
                .withPreparation(
                        context -> context.disks().moveToSmall(context.cluster().nodes(kind)))
                .withCleanUp(context -> context.disks().moveBack());
    }

    /** The two remaining controllers need each other's votes, which they must write to disk. */
    private static void electWithFullDisk(FaultContext context)
            throws IOException, InterruptedException {
        List<Node> others =
                context.cluster().nodes("controller").stream()
                        .filter(each -> each != context.controller())
                        .toList();
        Node full = FaultContext.any(others, context.random());
        context.disks().fill(full);
        context.kill(List.of(context.controller()));
        context.createdTopics().createFor(FAULT_S);
        context.disks().empty(full);
    }

    private static Fault readOnly(String name, FaultTarget role, String kind) {
        String title = role == FaultTarget.CONTROLLER ? "active controller" : role.label();
        return onLoopDevices(
                        Fault.of(
                                name,
                                title
                                        + ": ext4 made read-only by the kernel; after 6 s the node is killed, the file system checked and mounted",
                                context -> {
                                    Node node = role.in(context);
                                    context.disks().makeReadOnly(node);
                                    if (role == FaultTarget.CONTROLLER) {
                                        context.createdTopics().createFor(FAULT_S);
                                    } else {
                                        context.sleep(FAULT_S);
                                    }
                                    context.kill(List.of(node));
                                    context.disks().remount(node);
                                }),
                        List.of(kind))
                .with(Trait.MAY_EXIT);
    }

    private static Fault powerLoss(String name, String on, List<String> kinds) {
        return onLoopDevices(
                Fault.of(
                        name,
                        on + ": the file system shut down without its journal",
                        context -> losePower(context, nodes(context, kinds))),
                kinds);
    }

    private static void losePower(FaultContext context, List<Node> nodes)
            throws IOException, InterruptedException {
        for (Node each : nodes) {
            context.disks().stopWriting(each);
        }
        context.kill(nodes);
        for (Node each : nodes) {
            context.disks().remount(each);
        }
    }

    private static void losePowerAndReturnInTurn(FaultContext context)
            throws IOException, InterruptedException {
        List<Node> nodes = nodes(context, List.of("controller", "broker"));
        losePower(context, nodes);
        List<Node> first = nodes.stream().filter(each -> each != context.leader()).toList();
        for (Node each : first) {
            each.start();
        }
        first.forEach(each -> FaultCluster.awaitNode(each, "listening", each::isListening));
        context.cluster().activeController();
        context.sleep(FAULT_S);
    }

    private static Fault hung(FaultTarget role, String kind) {
        return onLoopDevices(
                Fault.of("hung-disk", role, context -> HungDisk.inject(context, role.in(context)))
                        .with(Trait.WRITES),
                List.of(kind));
    }

    private static Fault onLoopDevices(Fault fault, List<String> kinds) {
        return fault.with(Trait.NEEDS_ROOT)
                .withPreparation(context -> context.disks().moveToLoop(nodes(context, kinds)))
                .withCleanUp(context -> context.disks().moveBack());
    }
}

package io.taffrail.faults;

import io.taffrail.faults.Fault.Trait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Network partitions of six seconds, in one direction or both, from some nodes or from all. */
final class NetworkPartitions {

    private static final int PARTITION_S = 6;
    private static final int LOSS_PERCENT = 5;

    private NetworkPartitions() {}

    static List<Fault> all() {
        List<Fault> all = new ArrayList<>();
        for (FaultTarget role : FaultTarget.values()) {
            all.add(isolation("cut", role, "from all", true, true));
        }
        for (FaultTarget role : FaultTarget.values()) {
            all.add(isolation("cut-inbound", role, "nothing arrives", true, false));
        }
        for (FaultTarget role : FaultTarget.values()) {
            all.add(isolation("cut-outbound", role, "nothing leaves", false, true));
        }
        all.addAll(amongNodes());
        for (FaultTarget role : FaultTarget.values()) {
            all.add(flapping(role));
            all.add(replaceMachine(role));
        }
        all.add(
                Fault.ofNetwork(
                                "swap-addresses",
                                "two nodes restart at each other's address, before their names follow",
                                NetworkPartitions::swapAddresses)
                        .with(Trait.NEEDS_JOINED));
        all.add(
                Fault.ofNetwork(
                        "loss",
                        "all brokers, 5 % of what arrives",
                        context -> {
                            for (Node each : context.cluster().nodes("broker")) {
                                context.cluster().network().dropRandomly(each.name(), LOSS_PERCENT);
                            }
                            context.sleep(2 * PARTITION_S);
                        }));
        return all;
    }

    private static Fault isolation(
            String name, FaultTarget role, String how, boolean isInbound, boolean isOutbound) {
        return Fault.ofNetwork(
                name + suffix(role),
                title(role) + ", " + how,
                context -> {
                    isolate(context, role.in(context), isInbound, isOutbound);
                    context.sleep(PARTITION_S);
                });
    }

    private static void isolate(
            FaultContext context, Node node, boolean isInbound, boolean isOutbound)
            throws IOException, InterruptedException {
        if (isInbound) {
            context.cluster().network().dropInbound(node.name());
        }
        if (isOutbound) {
            context.cluster().network().dropOutbound(node.name());
        }
    }

    private static String suffix(FaultTarget role) {
        return switch (role) {
            case LEADER -> "";
            case CONTROLLER -> "-active";
            case FOLLOWER, GATEWAY -> "-" + role.label();
        };
    }

    private static String title(FaultTarget role) {
        return role == FaultTarget.CONTROLLER ? "active controller" : role.label();
    }

    /** Partitions between nodes only. Clients can still reach all nodes. */
    private static List<Fault> amongNodes() {
        return List.of(
                Fault.ofNetwork(
                        "cut-controllers",
                        "leader ↔ controllers",
                        context -> {
                            for (Node each : context.cluster().nodes("controller")) {
                                context.disconnect(context.leader(), each);
                            }
                            context.sleep(PARTITION_S);
                        }),
                Fault.ofNetwork(
                        "isolate-coordinators",
                        "each gateway in turn ↔ controllers",
                        NetworkPartitions::isolateCoordinators),
                Fault.ofNetwork(
                        "cut-followers",
                        "leader ↔ other brokers",
                        context -> {
                            for (Node each : context.cluster().nodes("broker")) {
                                if (each != context.leader()) {
                                    context.disconnect(context.leader(), each);
                                }
                            }
                            context.sleep(PARTITION_S);
                        }),
                Fault.ofNetwork(
                        "minority",
                        "leader and active controller ↔ the other six nodes",
                        context -> {
                            List<Node> few = List.of(context.leader(), context.controller());
                            for (Node each : context.cluster().nodes()) {
                                if (!few.contains(each)) {
                                    context.disconnect(context.leader(), each);
                                    context.disconnect(context.controller(), each);
                                }
                            }
                            context.sleep(PARTITION_S);
                        }));
    }

    private static void isolateCoordinators(FaultContext context)
            throws IOException, InterruptedException {
        for (Node gateway : context.cluster().nodes("gateway")) {
            for (Node controller : context.cluster().nodes("controller")) {
                context.disconnect(gateway, controller);
            }
            context.sleep(PARTITION_S);
            context.heal();
            context.cluster().awaitHealthy();
        }
    }

    private static Fault replaceMachine(FaultTarget role) {
        return Fault.ofNetwork(
                "replace-machine" + suffix(role),
                title(role) + ", vanished and restarted at another address",
                context -> {
                    Node node = role.in(context);
                    context.cluster().network().unplug(node.name());
                    context.kill(List.of(node));
                    context.sleep(PARTITION_S);
                    context.cluster().network().replace(node.name());
                    node.start();
                    FaultCluster.awaitReturn(node);
                });
    }

    private static void swapAddresses(FaultContext context)
            throws IOException, InterruptedException {
        List<Node> pair = List.of(context.leader(), context.follower());
        context.kill(pair);
        context.cluster().network().swap(context.leader().name(), context.follower().name());
        for (Node each : pair) {
            each.start();
        }
        for (Node each : pair) {
            FaultCluster.awaitNode(each, "listening", each::isListening);
        }
        context.sleep(PARTITION_S);
        context.cluster().network().writeHosts();
    }

    private static Fault flapping(FaultTarget role) {
        return Fault.ofNetwork(
                "flapping" + suffix(role),
                title(role) + ", cut every other second",
                context -> {
                    for (int i = 0; i < PARTITION_S; i++) {
                        isolate(context, role.in(context), true, true);
                        context.sleep(1);
                        context.heal();
                        context.sleep(1);
                    }
                });
    }
}

package io.taffrail.bench.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Network partitions of six seconds, in one direction or both, from some nodes or from all. */
final class NetworkCuts {

    private static final int CUT_S = 6;
    private static final int LOSS_PERCENT = 5;

    private NetworkCuts() {}

    static List<Fault> all() {
        List<Fault> all = new ArrayList<>();
        for (Role role : Role.values()) {
            all.add(alone("cut", role, "from all", true, true));
        }
        for (Role role : Role.values()) {
            all.add(alone("cut-inbound", role, "nothing arrives", true, false));
        }
        for (Role role : Role.values()) {
            all.add(alone("cut-outbound", role, "nothing leaves", false, true));
        }
        all.addAll(amongNodes());
        for (Role role : Role.values()) {
            all.add(flapping(role));
            all.add(replaceMachine(role));
        }
        all.add(
                Fault.ofNetwork(
                        "loss",
                        "all brokers, 5 % of what arrives",
                        context -> {
                            for (Node each : context.cluster().nodes("broker")) {
                                context.cluster().network().lose(each.name(), LOSS_PERCENT);
                            }
                            context.rest(2 * CUT_S);
                        }));
        return all;
    }

    private static Fault alone(
            String name, Role role, String how, boolean isInbound, boolean isOutbound) {
        return Fault.ofNetwork(
                name + suffix(role),
                title(role) + ", " + how,
                context -> {
                    cut(context, role.in(context), isInbound, isOutbound);
                    context.rest(CUT_S);
                });
    }

    private static void cut(FaultContext context, Node node, boolean isInbound, boolean isOutbound)
            throws IOException, InterruptedException {
        if (isInbound) {
            context.cluster().network().cutInbound(node.name());
        }
        if (isOutbound) {
            context.cluster().network().cutOutbound(node.name());
        }
    }

    private static String suffix(Role role) {
        return switch (role) {
            case LEADER -> "";
            case CONTROLLER -> "-active";
            case FOLLOWER, GATEWAY -> "-" + role.word();
        };
    }

    private static String title(Role role) {
        return role == Role.CONTROLLER ? "active controller" : role.word();
    }

    /** Partitions between nodes only. Clients can still reach all nodes. */
    private static List<Fault> amongNodes() {
        return List.of(
                Fault.ofNetwork(
                        "cut-controllers",
                        "leader ↔ controllers",
                        context -> {
                            for (Node each : context.cluster().nodes("controller")) {
                                context.cutBothWays(context.leader(), each);
                            }
                            context.rest(CUT_S);
                        }),
                Fault.ofNetwork(
                        "isolate-coordinators",
                        "each gateway in turn ↔ controllers",
                        NetworkCuts::isolateCoordinators),
                Fault.ofNetwork(
                        "cut-followers",
                        "leader ↔ other brokers",
                        context -> {
                            for (Node each : context.cluster().nodes("broker")) {
                                if (each != context.leader()) {
                                    context.cutBothWays(context.leader(), each);
                                }
                            }
                            context.rest(CUT_S);
                        }),
                Fault.ofNetwork(
                        "minority",
                        "leader and active controller ↔ the other six nodes",
                        context -> {
                            List<Node> few = List.of(context.leader(), context.controller());
                            for (Node each : context.cluster().nodes()) {
                                if (!few.contains(each)) {
                                    context.cutBothWays(context.leader(), each);
                                    context.cutBothWays(context.controller(), each);
                                }
                            }
                            context.rest(CUT_S);
                        }));
    }

    private static void isolateCoordinators(FaultContext context)
            throws IOException, InterruptedException {
        for (Node gateway : context.cluster().nodes("gateway")) {
            for (Node controller : context.cluster().nodes("controller")) {
                context.cutBothWays(gateway, controller);
            }
            context.rest(CUT_S);
            context.heal();
            context.cluster().awaitWhole();
        }
    }

    private static Fault replaceMachine(Role role) {
        return Fault.ofNetwork(
                "replace-machine" + suffix(role),
                title(role) + ", vanished and restarted at another address",
                context -> {
                    Node node = role.in(context);
                    context.cluster().network().unplug(node.name());
                    context.kill(List.of(node));
                    context.rest(CUT_S);
                    context.cluster().network().replace(node.name());
                    node.start();
                    FaultCluster.awaitReturn(node);
                });
    }

    private static Fault flapping(Role role) {
        return Fault.ofNetwork(
                "flapping" + suffix(role),
                title(role) + ", cut every other second",
                context -> {
                    for (int i = 0; i < CUT_S; i++) {
                        cut(context, role.in(context), true, true);
                        context.rest(1);
                        context.heal();
                        context.rest(1);
                    }
                });
    }
}

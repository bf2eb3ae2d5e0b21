package io.taffrail.faults;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One kind of fault. The runner restarts any process that the fault stops.
 *
 * @param name its name on the command line
 * @param on a description of the affected nodes
 * @param prepare runs before the load starts
 * @param inject runs under load, once per round, and reverts the fault before it returns
 * @param cleanUp runs after the load has been checked
 */
record Fault(String name, String on, Set<Trait> traits, Step prepare, Step inject, Step cleanUp) {

    /** A requirement of a fault, or an expectation of the checks. */
    enum Trait {
        /** Each node needs a network namespace. */
        APART,
        /** Replicas are reassigned during the fault, which needs a fourth broker. */
        MOVING,
        /** The fault cannot be repeated under the same load. */
        ONCE,
        /** The topic needs several segments before the load begins. */
        BALLAST,
        /** It needs a broker that has never been started. */
        ADDS_BROKER,
        NEEDS_ROOT,
        /** It reaches nodes without TLS, or at addresses that are not in the certificate. */
        NEEDS_PLAINTEXT,
        /** It needs nodes that all use the same ports. */
        NEEDS_JOINED,
        /** It writes records of its own. */
        WRITES,
        /** The gateways stay healthy, so they must keep their readers connected. */
        SPARES_GATEWAYS,
        /** A node may exit in response to the fault. */
        MAY_EXIT
    }

    /** One phase of a fault. */
    @FunctionalInterface
    interface Step {
        void run(FaultContext context) throws IOException, InterruptedException;
    }

    private static final String MOVES = "+moves";
    private static final Step NOTHING = context -> {};

    static Fault of(String name, String on, Step inject) {
        return new Fault(name, on, Set.of(), NOTHING, inject, NOTHING);
    }

    /**
     * A fault for a cluster with one network namespace per node. It ends by healing all network
     * partitions.
     */
    static Fault ofNetwork(String name, String on, Step inject) {
        Step injectAndHeal =
                context -> {
                    inject.run(context);
                    context.heal();
                };
        return of(name, on, injectAndHeal)
                .with(Trait.APART, Trait.NEEDS_ROOT, Trait.NEEDS_PLAINTEXT);
    }

    /** A fault of the node that has the role. */
    static Fault of(String name, FaultTarget role, Step inject) {
        Fault fault = of(name + "-" + role.label(), role.label(), inject);
        return role == FaultTarget.GATEWAY ? fault : fault.with(Trait.SPARES_GATEWAYS);
    }

    Fault with(Trait... more) {
        Set<Trait> all = new HashSet<>(traits);
        all.addAll(List.of(more));
        return new Fault(name, on, Set.copyOf(all), prepare, inject, cleanUp);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean needsNamespaces() {
        return has(Trait.APART);
    }

    boolean isMoving() {
        return has(Trait.MOVING);
    }

    Fault withPreparation(Step before) {
        return new Fault(name, on, traits, before, inject, cleanUp);
    }

    Fault withCleanUp(Step after) {
        return new Fault(name, on, traits, prepare, inject, after);
    }

    Fault withBallast() {
        return with(Trait.BALLAST);
    }

    Fault oncePerLoad() {
        return with(Trait.ONCE);
    }

    /** The same fault with concurrent {@link AdministrativeChanges}. */
    Fault whileMoving() {
        return new Fault(
                        name + MOVES,
                        on + ", while replicas move",
                        traits,
                        prepare,
                        inject,
                        cleanUp)
                .with(Trait.MOVING);
    }

    /** The faults with that name or in that set. */
    static List<Fault> named(String wanted) {
        boolean isMoving = wanted.endsWith(MOVES);
        String name = isMoving ? wanted.substring(0, wanted.length() - MOVES.length()) : wanted;
        return FaultCatalog.all().stream()
                .filter(each -> each.name.equals(name) || FaultCatalog.isInSet(each, name))
                .map(each -> isMoving ? each.whileMoving() : each)
                .toList();
    }
}

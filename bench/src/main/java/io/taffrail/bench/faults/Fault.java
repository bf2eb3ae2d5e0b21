package io.taffrail.bench.faults;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One kind of fault. The runner starts the processes again that it ends.
 *
 * @param name its name on the command line
 * @param on the affected nodes, in words
 * @param prepare is done before the load begins
 * @param harm is done under load, once in each round, and undone before it returns
 * @param tidy is done after the load has been judged
 */
record Fault(String name, String on, Set<Trait> traits, Step prepare, Step harm, Step tidy) {

    /** What a fault needs, and what the checks may expect of it. */
    enum Trait {
        /** Each node needs a network namespace. */
        APART,
        /** Replicas move meanwhile, for which there is a fourth broker. */
        MOVING,
        /** It leaves a state in which it cannot be repeated under the same load. */
        ONCE,
        /** The topic needs several segments before the load begins. */
        BALLAST,
        /** It needs a broker that has never been started. */
        ADDS_BROKER,
        NEEDS_ROOT,
        /** It reaches nodes without TLS, or at addresses that the certificate lacks. */
        NEEDS_PLAINTEXT,
        /** The gateways stay healthy, so they must keep their readers connected. */
        SPARES_GATEWAYS,
        /** Exiting is a correct reaction of a node. */
        MAY_EXIT
    }

    /** A part of a fault. */
    @FunctionalInterface
    interface Step {
        void run(FaultContext context) throws IOException, InterruptedException;
    }

    private static final String MOVES = "+moves";
    private static final Step NOTHING = context -> {};

    static Fault of(String name, String on, Step harm) {
        return new Fault(name, on, Set.of(), NOTHING, harm, NOTHING);
    }

    /** In a cluster whose nodes have networks of their own; every cut is healed at the end. */
    static Fault ofNetwork(String name, String on, Step harm) {
        Step harmAndHeal =
                context -> {
                    harm.run(context);
                    context.heal();
                };
        return of(name, on, harmAndHeal).with(Trait.APART, Trait.NEEDS_ROOT, Trait.NEEDS_PLAINTEXT);
    }

    /** A fault of the one node that has the role. */
    static Fault of(String name, Role role, Step harm) {
        Fault fault = of(name + "-" + role.word(), role.word(), harm);
        return role == Role.GATEWAY ? fault : fault.with(Trait.SPARES_GATEWAYS);
    }

    Fault with(Trait... more) {
        Set<Trait> all = new HashSet<>(traits);
        all.addAll(List.of(more));
        return new Fault(name, on, Set.copyOf(all), prepare, harm, tidy);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean isApart() {
        return has(Trait.APART);
    }

    boolean isMoving() {
        return has(Trait.MOVING);
    }

    Fault prepared(Step before) {
        return new Fault(name, on, traits, before, harm, tidy);
    }

    Fault tidied(Step after) {
        return new Fault(name, on, traits, prepare, harm, after);
    }

    Fault withBallast() {
        return with(Trait.BALLAST);
    }

    Fault onceInALoad() {
        return with(Trait.ONCE);
    }

    /** While operators change the cluster; see {@link AdministrativeChanges}. */
    Fault whileMoving() {
        return new Fault(name + MOVES, on + ", while replicas move", traits, prepare, harm, tidy)
                .with(Trait.MOVING);
    }

    /** The faults with that name or of that kind. */
    static List<Fault> named(String wanted) {
        boolean isMoving = wanted.endsWith(MOVES);
        String name = isMoving ? wanted.substring(0, wanted.length() - MOVES.length()) : wanted;
        return Faults.all().stream()
                .filter(each -> each.name.equals(name) || Faults.isInSet(each, name))
                .map(each -> isMoving ? each.whileMoving() : each)
                .toList();
    }
}

package io.taffrail.bench.subscribers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A failover trial: subscribers connect, records are produced, one gateway is killed, and its
 * subscribers resume at the other. Each subscriber's records are then compared with the produced
 * records.
 */
public final class Trial {

    private static final String GROUP = "subscribers";
    private static final int VALUE_BYTES = 80;
    private static final long POLL_INTERVAL_NS = 50_000_000;
    private static final int JOIN_S_MAX = 180;
    private static final int RESUME_S_MAX = 90;
    private static final int DRAIN_S_MAX = 60;
    private static final double MILLION = 1e6;

    private final TrialPlan plan;
    private final Map<String, String> measures = new LinkedHashMap<>();
    private final List<String> faults = new ArrayList<>();
    private final Produced produced;
    private final SubscriberTracker seen;

    private interface Condition {
        boolean holds() throws InterruptedException;
    }

    private Trial(TrialPlan plan) {
        this.plan = plan;
        this.produced = new Produced(plan.partitions());
        this.seen =
                new SubscriberTracker(
                        plan.members(), plan.solos(), plan.partitions(), plan.gateways().size());
    }

    /** Runs the trial. Failed checks are reported in the result, not thrown. */
    public static TrialResult run(TrialPlan plan)
            throws IOException, InterruptedException, ExecutionException {
        return new Trial(plan).run();
    }

    private TrialResult run() throws IOException, InterruptedException, ExecutionException {
        try (var watch = new GroupWatch(GroupWatch.admin(plan.bootstrap()), GROUP);
                var loop =
                        new SubscriberLoop(
                                plan.gateways().stream().map(GatewayProcess::address).toList(),
                                plan.members());
                var records =
                        new Records(
                                plan.bootstrap(),
                                plan.topic(),
                                plan.partitions(),
                                plan.perSecond(),
                                VALUE_BYTES,
                                produced)) {
            createTopic();
            join(loop, watch);
            records.start();
            flow(loop);
            int victim = watch.coordinator();
            victim = plan.killsCoordinator() ? victim : 1 - victim;
            kill(loop, watch, records, victim);
            records.stop();
            drain(loop);
            verify(loop);
        }
        return new TrialResult(measures, faults);
    }

    private void createTopic() throws InterruptedException, ExecutionException {
        try (Admin admin = GroupWatch.admin(plan.bootstrap())) {
            var topic =
                    new NewTopic(plan.topic(), plan.partitions(), (short) 3)
                            .configs(Map.of("min.insync.replicas", "2"));
            admin.createTopics(List.of(topic)).all().get();
        }
    }

    private void join(SubscriberLoop loop, GroupWatch watch) throws InterruptedException {
        for (int i = 0; i < plan.members() + plan.solos(); i++) {
            String group = i < plan.members() ? GROUP : null;
            loop.add(new WebSocketSubscriber(i, plan.topic(), group, seen));
        }
        long startNs = System.nanoTime();
        loop.start();
        Supplier<Boolean> areOpen =
                () -> loop.subscribers().stream().allMatch(WebSocketSubscriber::isOpen);
        require(
                await(JOIN_S_MAX, () -> loop.query(areOpen)),
                "not all sockets opened within " + JOIN_S_MAX + " s");
        measure("all sockets open (s)", secondsSince(startNs));
        boolean isThere =
                await(
                        JOIN_S_MAX,
                        () ->
                                loop.query(areOpen)
                                        && loop.query(seen::isFullyAssigned)
                                        && watch.isStableWith(plan.members()));
        require(isThere, "not all members joined within " + JOIN_S_MAX + " s: " + watch.state());
        measure("and the group at rest (s)", secondsSince(startNs));
    }

    private void flow(SubscriberLoop loop) throws IOException {
        long beforeDeliveries = deliveries(loop);
        List<Double> before = new ArrayList<>();
        for (GatewayProcess each : plan.gateways()) {
            before.add(each.cpuSeconds());
        }
        long startNs = System.nanoTime();
        pause(plan.seconds());
        double tookS = (System.nanoTime() - startNs) / 1e9;
        long delivered = deliveries(loop) - beforeDeliveries;
        double cpu = 0;
        for (int i = 0; i < plan.gateways().size(); i++) {
            GatewayProcess gateway = plan.gateways().get(i);
            double used = gateway.cpuSeconds() - before.get(i);
            cpu += used;
            measure(
                    "gateway-" + (i + 1) + ": CPU of one core (%)",
                    "%.0f".formatted(100 * used / tookS));
            measure("gateway-" + (i + 1) + ": resident (MB)", "" + gateway.residentMb());
        }
        measure("deliveries/s before the kill", "%.0f".formatted(delivered / tookS));
        measure(
                "CPU of both gateways (s per million deliveries)",
                "%.1f".formatted(cpu * MILLION / Math.max(1, delivered)));
        long repeated =
                loop.query(
                        () -> seen.group().repeatedAfterKill() + seen.group().repeatedOtherwise());
        measure("redelivered to the group without a kill", "" + repeated);
        require(repeated == 0, repeated + " records came to the group twice without a kill");
    }

    private long deliveries(SubscriberLoop loop) {
        return loop.query(() -> seen.soloReceived() + seen.group().distinct());
    }

    private void kill(SubscriberLoop loop, GroupWatch watch, Records records, int victim)
            throws IOException, InterruptedException {
        measure(
                "killed with -9",
                "gateway-%d, %s"
                        .formatted(
                                victim + 1,
                                plan.killsCoordinator()
                                        ? "which coordinates the group"
                                        : "which does not coordinate the group"));
        loop.query(() -> {
            seen.onKill(victim, loop.subscribers(), records.nextId());
            return true;
        });
        measure(
                "its members / subscribers without a group",
                loop.query(() -> seen.countOnVictim(true) + " / " + seen.countOnVictim(false)));
        long killedNs = System.nanoTime();
        plan.gateways().get(victim).kill();
        long[] wholeNs = {0};
        boolean haveResumed =
                await(
                        RESUME_S_MAX,
                        () -> {
                            if (wholeNs[0] == 0 && watch.isStableWith(plan.members())) {
                                wholeNs[0] = System.nanoTime();
                            }
                            return wholeNs[0] != 0
                                    && loop.query(seen::haveAllResumed)
                                    && loop.query(seen::isFullyAssigned);
                        });
        measure(
                "all its members connected again after (s)",
                after(killedNs, loop.query(() -> seen.lastResumedNs(true))));
        measure(
                "all its subscribers without a group got their next record after (s)",
                after(killedNs, loop.query(() -> seen.lastResumedNs(false))));
        measure(
                "every partition was read by the group again after (s)",
                after(killedNs, loop.query(() -> seen.group().allResumedNs())));
        measure("the group was whole and stable again after (s)", after(killedNs, wholeNs[0]));
        if (!haveResumed) {
            faults.add(
                    "not all went on within %d s: group %s, %d partitions without news, %s"
                            .formatted(
                                    RESUME_S_MAX,
                                    watch.state(),
                                    loop.query(() -> seen.group().stillWaiting()),
                                    loop.query(loop::lastFailure)));
        }
        long leftNs = killedNs + plan.seconds() * 1_000_000_000L - System.nanoTime();
        pause(Math.max(0, leftNs / 1e9));
        GatewayProcess survivor = plan.gateways().get(1 - victim);
        measure(
                "the remaining gateway with all subscribers: resident (MB)",
                "" + survivor.residentMb());
    }

    private static String after(long fromNs, long atNs) {
        return atNs == 0 ? "never" : "%.2f".formatted((atNs - fromNs) / 1e9);
    }

    /** Waits until all subscribers have all records, or no more records arrive. */
    private void drain(SubscriberLoop loop) throws InterruptedException {
        Produced.Totals totals = produced.totals();
        long count = produced.count();
        await(
                DRAIN_S_MAX,
                () ->
                        loop.query(() ->
                                seen.group().distinct() == count
                                        && seen.soloComplete(totals) == plan.solos()));
    }

    private void verify(SubscriberLoop loop) {
        Produced.Totals totals = produced.totals();
        long count = produced.count();
        loop.query(() -> {
            verifySolos(count, seen.soloComplete(totals));
            verifyGroup(count);
            measure("connections, and attempts that failed", connections(loop));
            measure("unexpected frames", "" + seen.unexpectedFrameCount());
            seen.unexpectedFrames().forEach(each -> System.err.println("unexpected: " + each));
            return true;
        });
    }

    private String connections(SubscriberLoop loop) {
        String why = loop.lastFailure();
        return seen.openings()
                + ", "
                + loop.failedAttempts()
                + (why == null ? "" : " (such as " + why + ")");
    }

    private void verifySolos(long count, int complete) {
        measure("records", "" + count);
        measure(
                "subscribers without a group that have every record once and in order",
                complete + " of " + plan.solos());
        measure(
                "records that they missed / got twice",
                seen.soloMissed() + " / " + seen.soloRepeated());
        require(complete == plan.solos(), plan.solos() - complete + " subscribers lack records");
        require(seen.soloRepeated() == 0, seen.soloRepeated() + " records came despite a token");
    }

    private void verifyGroup(long count) {
        GroupJournal group = seen.group();
        measure("records that the group has", group.distinct() + " of " + count);
        measure("members that were sent records", group.readers() + " of " + plan.members());
        measure(
                "redelivered, first sent by the killed gateway / by the other",
                group.repeatedAfterKill() + " / " + group.repeatedOtherwise());
        require(group.distinct() == count, "the group lacks " + (count - group.distinct()));
    }

    private void measure(String name, String value) {
        System.err.println(name + ": " + value);
        measures.put(name, value);
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            faults.add(otherwise);
        }
    }

    private static String secondsSince(long startNs) {
        return "%.2f".formatted((System.nanoTime() - startNs) / 1e9);
    }

    private static void pause(double seconds) {
        long untilNs = System.nanoTime() + (long) (seconds * 1e9);
        while (System.nanoTime() < untilNs) {
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
    }

    private static boolean await(int seconds, Condition wanted) throws InterruptedException {
        long untilNs = System.nanoTime() + seconds * 1_000_000_000L;
        while (!wanted.holds()) {
            if (System.nanoTime() > untilNs) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
        return true;
    }
}

package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.Fault.Trait;
import io.taffrail.faults.GrowthChecker.Measure;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.jspecify.annotations.Nullable;

/**
 * Months of a cluster without operator errors, as rounds of a {@link FaultLoad}. A week has churn
 * under load, a quiet period in which the clocks advance, and then one request of each kind. The
 * first weeks have no faults, so that resources can accumulate. The runner's thread controls it.
 */
final class Life {

    /** Longer than the default of every expiry by the wall clock. */
    private static final Duration WEEK = Duration.ofDays(8);

    /**
     * The clocks must not overtake the machine's, which sets the modification times of files.
     * Recovery dates producers by those times, and would expire them at once.
     */
    private static final Duration START_AGO = WEEK.multipliedBy(500);

    /** Time for the clocks to step, and then for two checks for expired state. */
    private static final int QUIET_S = 6;

    private static final int FAULTS_PER_QUIET_PERIOD = 3;
    private static final int VISITORS = 6;
    private static final int MANY_TOPICS = 100;
    private static final int RUSH_CONNECTIONS = 24;
    private static final int RUSH_ROUNDS = 4;

    /** A gateway keeps this many rebalances of each group. */
    private static final int REBALANCES_KEPT = 50;

    private final List<Map<Measure, Long>> censuses = new ArrayList<>();
    private @Nullable Application resident;
    private int week;

    private Life() {}

    /** Starts the nodes with adjustable clocks and, for root, with their own disks. */
    static void start(FaultCluster cluster, Disks disks) throws IOException, InterruptedException {
        for (Node each : cluster.nodes()) {
            each.addVariables(NodeSettings.ofLife());
            Clocks.enable(each, -START_AGO.toSeconds());
        }
        if (Disks.areAvailable()) {
            disks.moveToLoop(
                    cluster.nodes().stream()
                            .filter(each -> each.has("controller") || each.has("broker"))
                            .toList());
        } else {
            cluster.startAll();
        }
    }

    /**
     * @param weeks the weeks without faults, after which resources must have levelled off
     * @param loaded the faults that occur under load
     * @param quiet the faults that occur in quiet periods, several in each
     */
    static List<Fault> schedule(int weeks, List<Fault> loaded, List<Fault> quiet) {
        if (weeks != 0 && weeks < GrowthChecker.WEEKS_MIN) {
            throw new IllegalArgumentException(
                    "--life %d is too short to show growth: use 0, or at least %d"
                            .formatted(weeks, GrowthChecker.WEEKS_MIN));
        }
        var life = new Life();
        List<Fault> schedule = new ArrayList<>();
        if (weeks > 0) {
            schedule.add(Fault.of("aging", "all nodes", context -> life.age(context, weeks)));
        }
        // A fault that writes records would end the quiet period.
        List<List<Fault>> periods =
                quiet.stream()
                        .filter(each -> !each.has(Trait.WRITES))
                        .gather(Gatherers.windowFixed(FAULTS_PER_QUIET_PERIOD))
                        .toList();
        for (int i = 0; i < Math.max(loaded.size(), periods.size()); i++) {
            if (i < loaded.size()) {
                // The nodes already have the disks and clocks that a fault would prepare.
                schedule.add(
                        round(
                                loaded.get(i).name(),
                                loaded.subList(i, i + 1),
                                loaded.get(i).inject()));
            }
            if (i < periods.size()) {
                List<Fault> faults = periods.get(i);
                String name = "a week with " + faults.stream().map(Fault::name).toList();
                schedule.add(
                        round(
                                name,
                                faults,
                                context ->
                                        life.passWeek(
                                                context, quietly -> inject(quietly, faults))));
            }
        }
        return schedule;
    }

    private static Fault round(String name, List<Fault> faults, Fault.Step step) {
        Fault round = Fault.of(name, "all nodes", step);
        return faults.stream().anyMatch(Fault::needsNamespaces) ? round.with(Trait.APART) : round;
    }

    private static void inject(FaultContext context, List<Fault> faults)
            throws IOException, InterruptedException {
        for (Fault each : faults) {
            each.inject().run(context.current());
            context.cluster().startAll();
        }
    }

    private void age(FaultContext context, int weeks) throws IOException, InterruptedException {
        // The weeks alone would fill these histories so slowly that they look like leaks.
        resident(context).rebalance(context.gateway().url(), REBALANCES_KEPT);
        context.load().readers().fillAttempts(context.load());
        while (censuses.size() < weeks) {
            passWeek(context, this::takeCensus);
        }
        Files.write(
                context.cluster().directory().resolve("censuses.txt"),
                censuses.getLast().keySet().stream()
                        .map(each -> GrowthChecker.describe(each, censuses))
                        .sorted()
                        .toList());
        GrowthChecker.check(censuses, System.nanoTime(), context.load().result());
    }

    private void takeCensus(FaultContext context) throws IOException, InterruptedException {
        Map<Measure, Long> values = new HashMap<>();
        for (Node each : context.cluster().nodes()) {
            var census = new Census(each, context.topic());
            System.err.println("week " + week + ", " + census);
            values.putAll(census.values());
        }
        values.put(
                new Measure("the object store", GrowthChecker.Kind.COUNT, "objects"),
                context.cluster().countObjects(""));
        censuses.add(values);
        // On a busy machine, a full collection can take longer than a session.
        context.cluster().awaitHealthy();
    }

    private void passWeek(FaultContext context, Fault.Step whileQuiet)
            throws IOException, InterruptedException {
        week++;
        long startNs = System.nanoTime();
        List<String> gateways = context.cluster().endpoints().gateways();
        Application application = resident(context);
        churn(context);
        gateways.forEach(each -> application.rush(each, RUSH_CONNECTIONS, RUSH_ROUNDS));
        report(context, "under load", application.takeFailures());

        long quietNs = System.nanoTime();
        context.load().writers().pause();
        // Writes in flight must end before their producers expire.
        context.sleep(1);
        for (Node each : context.cluster().nodes()) {
            Clocks.step(each, WEEK.toSeconds());
        }
        context.sleep(QUIET_S);
        whileQuiet.run(context);

        long endNs = System.nanoTime();
        application.wakeUp();
        report(context, "after the quiet period", application.takeFailures());
        context.load().writers().resume();
        System.err.printf(
                "week %d: %d s of churn, %d s of quiet, %d s of first requests%n",
                week,
                Duration.ofNanos(quietNs - startNs).toSeconds(),
                Duration.ofNanos(endNs - quietNs).toSeconds(),
                Duration.ofNanos(System.nanoTime() - endNs).toSeconds());
    }

    /** The application that stays for the whole run, with its connections and its group. */
    private Application resident(FaultContext context) throws IOException, InterruptedException {
        if (resident == null) {
            resident = new Application(context.cluster(), "resident", "consumer");
            resident.useDefaultSession();
            resident.install(context.gateway().url());
            resident.useKafka();
            context.cluster().endpoints().gateways().forEach(resident::useHttp);
        }
        return resident;
    }

    /** Short-lived applications, and many topics in one request, all at once. */
    private void churn(FaultContext context) throws IOException, InterruptedException {
        List<Callable<List<String>>> tasks = new ArrayList<>();
        for (int i = 0; i < VISITORS; i++) {
            int number = i;
            tasks.add(() -> visit(context.cluster(), number));
        }
        tasks.add(() -> createAndDeleteMany(context.cluster()));
        try (var threads = Executors.newCachedThreadPool()) {
            for (Future<List<String>> each : threads.invokeAll(tasks)) {
                report(
                        context,
                        "under load",
                        each.state() == Future.State.SUCCESS
                                ? each.resultNow()
                                : List.of(
                                        each.exceptionNow()
                                                + ": "
                                                + each.exceptionNow().getCause()));
            }
        }
    }

    private List<String> visit(FaultCluster cluster, int number)
            throws IOException, InterruptedException {
        String gateway = cluster.endpoints().gateway(number);
        String protocol = number % 2 == 0 ? "classic" : "consumer";
        try (var visitor = new Application(cluster, "visitor-" + week + "-" + number, protocol)) {
            visitor.install(gateway);
            visitor.useKafka();
            visitor.useHttp(gateway);
            visitor.uninstall(gateway);
            return visitor.takeFailures();
        }
    }

    private List<String> createAndDeleteMany(FaultCluster cluster)
            throws IOException, InterruptedException {
        List<String> names =
                IntStream.range(0, MANY_TOPICS).mapToObj(i -> "many-" + week + "-" + i).toList();
        FaultTopicAdmin topics = cluster.topics().withLongTimeouts();
        topics.createOwn(names.stream().map(each -> new NewTopic(each, 1, (short) 3)).toList());
        topics.deleteOwn(names);
        return List.of();
    }

    private void report(FaultContext context, String when, List<String> failures) {
        for (String each : failures) {
            String text = "week %d, %s: %s".formatted(week, when, each);
            System.err.println(text);
            context.load().result().add(Violation.REQUEST_FAILED, text, System.nanoTime());
        }
    }
}

package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.Fault.Trait;
import io.taffrail.faults.WriteOperation.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import tools.jackson.databind.JsonNode;

/**
 * Stops one node after another. After each, the overview must describe the state, and what it says
 * about records must agree with a real write and read.
 */
final class Diagnoses {

    private static final Pattern OF_NODES =
            Pattern.compile("(?i)broker|controller|offline|in-sync");

    /** A request that should succeed may meet an election. */
    private static final int ATTEMPTS = 4;

    private final FaultContext context;
    private final FailoverHttpClient http;
    private final String topic;

    private Diagnoses(FaultContext context, FailoverHttpClient http) {
        this.context = context;
        this.http = http;
        this.topic = "diagnosed-" + context.random().nextInt(Integer.MAX_VALUE);
    }

    static Fault fault() {
        return Fault.of(
                        "diagnoses",
                        "the brokers and controllers, one after another",
                        context -> {
                            try (var http =
                                    new FailoverHttpClient(List.of(context.gateway().url()))) {
                                new Diagnoses(context, http).run();
                            }
                        })
                .with(Trait.WRITES);
    }

    private void run() throws IOException, InterruptedException {
        var replicated = new NewTopic(topic, Map.of(0, List.of(1, 2, 3)));
        context.cluster()
                .topics()
                .createOwn(List.of(replicated.configs(Map.of("min.insync.replicas", "2"))));
        expectHealthy();
        loseBrokers();
        expectHealthy();
        loseControllers();
        expectHealthy();
        context.cluster().topics().deleteOwn(List.of(topic));
    }

    private void loseBrokers() throws IOException, InterruptedException {
        context.cluster().broker(3).signal("STOP");
        expect("Broker 3 is down: \\d+ partitions have one fewer replica", true, true);
        context.cluster().broker(3).signal("CONT");
        expectHealthy();
        kill(context.cluster().broker(3));
        kill(context.cluster().broker(2));
        expect("too few in-sync replicas: Writes with acks=all to .* are rejected", false, true);
        kill(context.cluster().broker(1));
        expect("No broker is up: Records cannot be written or read", false, false);
        expect("Broker 1 is down: Some of its partitions are offline", false, false);
    }

    private void loseControllers() throws IOException, InterruptedException {
        Node first = context.cluster().activeController();
        kill(first);
        expect("Controller " + first.number() + " is down", true, true);
        kill(context.cluster().activeController());
        expect("No active controller.*records can still be written and read", true, true);
        List<Node> followers =
                context.cluster().nodes("broker").stream()
                        .filter(each -> each.number() != leader())
                        .toList();
        kill(followers.getFirst());
        expect("No active controller.*partitions cannot be written with acks=all", false, true);
        kill(followers.getLast());
        expect("No active controller.*Records cannot be written or read", false, false);
    }

    private int leader() {
        return http.get("/topics/" + topic + "/partitions/0").required("leader").asInt();
    }

    private void kill(Node node) throws IOException, InterruptedException {
        context.kill(List.of(node));
    }

    private void expectHealthy() throws IOException {
        context.cluster().startAll();
        FaultCluster.await(
                "an overview without problems of nodes",
                () -> problems().stream().noneMatch(OF_NODES.asPredicate()));
        compare("no problem", true, true);
    }

    private void expect(String problem, boolean isWritable, boolean isReadable) {
        FaultCluster.await(
                "the overview to say " + problem,
                () -> problems().stream().anyMatch(Pattern.compile(problem).asPredicate()));
        compare(problem, isWritable, isReadable);
    }

    private List<String> problems() {
        JsonNode details = http.get("/ui/v1/overview").path("health").path("details");
        return details.isMissingNode()
                ? List.of("the overview of brokers failed")
                : details.valueStream()
                        .map(each ->
                                each.path("what").asString()
                                        + ": "
                                        + each.path("effect").asString())
                        .toList();
    }

    private void compare(String diagnosis, boolean isWritable, boolean isReadable) {
        String records = "/topics/" + topic + "/records";
        compare(
                diagnosis,
                "write",
                isWritable,
                () ->
                        http.send("POST", records, "probe", "Content-Type", "text/plain").outcome()
                                == Outcome.OK);
        compare(
                diagnosis,
                "read",
                isReadable,
                () -> !http.get(records + "?from=earliest&limit=1").path("records").isEmpty());
    }

    private void compare(
            String diagnosis, String request, boolean isExpected, BooleanSupplier succeeds) {
        boolean hasSucceeded =
                IntStream.range(0, isExpected ? ATTEMPTS : 1)
                        .anyMatch(_ -> succeeds.getAsBoolean());
        if (hasSucceeded != isExpected) {
            String text =
                    "the overview said %s, but a %s %s"
                            .formatted(diagnosis, request, hasSucceeded ? "succeeded" : "failed");
            context.load().result().add(Violation.MISDIAGNOSED, text, System.nanoTime());
        }
    }
}

package io.taffrail.faults;

import io.taffrail.faults.ClientHistory.Reader;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** All readers of the shared topic. The runner's thread controls them. */
final class Readers implements AutoCloseable {

    private static final long SLOW_RECORD_NS = 100_000_000;

    private final RecordedTopic topic;
    private final Set<Feature> features;
    private final FailoverHttpClient http;
    private final Monitor monitor = new Monitor();
    private final Clients clients = new Clients();

    /** The only member of its group, which faults can disconnect. */
    private final Clients soleMember = new Clients();

    private final List<String> groups = new ArrayList<>();
    private final List<String> queues = new ArrayList<>();
    private @Nullable WebhookReceiver webhook;
    private @Nullable TargetReceiver targets;
    private volatile boolean isDraining;
    private int lateReaders;

    Readers(RecordedTopic topic, Set<Feature> features) {
        this.topic = topic;
        this.features = features;
        this.http = topic.endpoints().http();
    }

    /** Must precede the first write, because one group starts at the end of the log. */
    void start(URI webhookUrl) throws IOException {
        clients.start(
                expect(KafkaReader.NAME, DeliveryGuarantee.UNCOMMITTED, false),
                new KafkaReader(topic, clients)::follow);
        follow(topic, SseReader.NAME, 0, "earliest");
        if (features.contains(Feature.WEBSOCKET)) {
            subscribe(
                    expect("websocket", DeliveryGuarantee.EXACTLY_ONCE, false),
                    Map.of("from", "earliest"),
                    () -> {},
                    1);
        }
        if (features.contains(Feature.SLOW_READER)) {
            startSlowReaders();
        }
        if (features.contains(Feature.QUEUE)) {
            var workers = new QueueWorkers(topic);
            workers.create(http);
            queues.add(workers.group());
            expect(QueueWorkers.NAME, DeliveryGuarantee.ANY_ORDER, false);
            clients.start("http-worker", () -> workers.workOverHttp(clients));
            clients.start("kafka-worker", () -> workers.workOverKafka(clients));
        }
        if (features.contains(Feature.WEBHOOK)) {
            expect(WebhookReceiver.NAME, DeliveryGuarantee.KEY_ORDER, false);
            webhook = new WebhookReceiver(topic, webhookUrl, http);
            queues.add(webhook.group());
            expect(TargetReceiver.NAME, DeliveryGuarantee.TARGETED, false);
            var customers = new TargetReceiver(topic, webhookUrl, http);
            targets = customers;
            customers.start(webhook);
            queues.add(customers.group());
            clients.start("target-urls", () -> customers.changeUrls(clients));
        }
        if (features.contains(Feature.ALERT)) {
            clients.start("alerts", () -> monitor.followAlerts(topic.endpoints(), clients));
            String group = expectGroup(stalledGroup(), DeliveryGuarantee.AT_LEAST_ONCE, false);
            consume(group, "classic", () -> !RecoveryChecker.hasLagAlert(monitor.alerts(), group));
        }
        if (features.contains(Feature.GROUP)) {
            startGroups();
        }
    }

    private String stalledGroup() {
        return topic.name() + "-stalled";
    }

    private void startSlowReaders() {
        Runnable delay = () -> Clients.sleep(isDraining ? 0 : SLOW_RECORD_NS);
        String name = expect("slow-sse", DeliveryGuarantee.EXACTLY_ONCE, true);
        clients.start(name, () -> new SseReader(name, topic, clients, delay).run(1, "earliest"));
        String group = expectGroup(topic.name() + "-slow", DeliveryGuarantee.AUTO_COMMIT, true);
        subscribe(
                group,
                Map.of(
                        "group",
                        group,
                        "ack",
                        "auto",
                        "from",
                        "earliest",
                        "batch",
                        Map.of("max", 1)),
                delay,
                0);
    }

    private void startGroups() {
        String shared =
                expectGroup(topic.name() + "-shared", DeliveryGuarantee.AT_LEAST_ONCE, false);
        consume(shared, "consumer", () -> false);
        subscribe(
                shared, Map.of("group", shared, "ack", "manual", "from", "earliest"), () -> {}, 0);

        String events = expectGroup(topic.name() + "-sse", DeliveryGuarantee.AT_LEAST_ONCE, false);
        new SseReader(events, topic, clients, () -> {}).startAsMember(1);

        String sole = expectGroup(topic.name() + "-sole", DeliveryGuarantee.AT_LEAST_ONCE, false);
        var member =
                new SocketReader(sole, topic, Map.of("group", sole, "ack", "manual"), () -> {});
        soleMember.start(sole, () -> member.run(soleMember, 1));
        FaultCluster.await("the first assignment of " + sole, member::hasAssignment);
    }

    private String expect(String name, DeliveryGuarantee delivery, boolean isSlow) {
        topic.history().add(new Reader(name, delivery, isSlow, System.nanoTime()));
        return name;
    }

    private String expectGroup(String group, DeliveryGuarantee delivery, boolean isSlow) {
        groups.add(group);
        return expect(group, delivery, isSlow);
    }

    private void consume(String group, String protocol, BooleanSupplier isStalled) {
        clients.start(
                group,
                () ->
                        new KafkaReader(topic, clients)
                                .consume(
                                        group,
                                        protocol,
                                        features.contains(Feature.TRAILING_MARKER),
                                        isStalled));
    }

    private void subscribe(String name, Map<String, ?> options, Runnable process, int gateway) {
        clients.start(
                name, () -> new SocketReader(name, topic, options, process).run(clients, gateway));
    }

    /** Starts an SSE reader. */
    void follow(RecordedTopic source, String name, int gateway, String from) {
        source.history()
                .add(new Reader(name, DeliveryGuarantee.EXACTLY_ONCE, false, System.nanoTime()));
        clients.start(
                name, () -> new SseReader(name, source, clients, () -> {}).run(gateway, from));
    }

    /** Starts another reader at each gateway. */
    void addReaders(String from) {
        for (int gateway = 0; gateway < topic.endpoints().gateways().size(); gateway++) {
            follow(topic, "late-" + ++lateReaders, gateway, from);
        }
    }

    Clients soleMember() {
        return soleMember;
    }

    /** Lets the slow readers continue at full speed. */
    void drain() {
        isDraining = true;
    }

    /** Checks the backlogs and alerts that the cluster currently reports. */
    void checkIdle(Set<String> lastingAlerts, CheckResult result) {
        Map<String, Long> backlogs = new TreeMap<>();
        groups.forEach(each -> backlogs.put(each, Monitor.lag(http, each)));
        queues.forEach(
                each -> backlogs.put(each, Monitor.unfinishedJobs(http, topic.name(), each)));
        RecoveryChecker.checkDrained(backlogs, System.nanoTime(), result);
        if (features.contains(Feature.ALERT)) {
            RecoveryChecker.checkAlerts(
                    monitor.alerts(), stalledGroup(), lastingAlerts, System.nanoTime(), result);
        }
    }

    void fillAttempts(RecordedLoad load) {
        if (targets != null) {
            targets.fillAttempts(load);
        }
    }

    void stop() throws InterruptedException {
        soleMember.stopAndJoin();
        clients.stopAndJoin();
        if (webhook != null && targets != null) {
            // A webhook outlives its topic.
            for (String path : List.of(webhook.path(), targets.path())) {
                http.sendUntilKnown("DELETE", path, "", "Accept", "application/json");
            }
        }
    }

    @Override
    public void close() {
        soleMember.stop();
        clients.stop();
        if (webhook != null) {
            webhook.close();
        }
        http.close();
    }
}

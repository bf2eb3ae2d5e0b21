package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.mirror.MirrorProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Moves an application under load from a secured cluster to its standby as planned, and from there
 * to another standby by force. It prints what each client has lost or repeated.
 */
@Tag("system")
@Tag("alone")
class StandbyTest {

    private static final String USERS = "/v3/clusters/local/users/";
    private static final String BASIC =
            "Basic "
                    + Base64.getEncoder()
                            .encodeToString(
                                    "former:former-password".getBytes(StandardCharsets.UTF_8));

    @TempDir Path directory;

    @Test
    void aNodeSwitchesToItsStandby() throws Exception {
        switchTwice(1, 100);
    }

    @Test
    @Tag("swarm")
    @Tag("standby")
    void threeNodesSwitchToTheirStandby() throws Exception {
        switchTwice(3, 500);
    }

    private void switchTwice(int nodes, int records) throws Exception {
        try (var first = new SecuredCluster(directory.resolve("first"), nodes);
                var second = new SecuredCluster(directory.resolve("second"), nodes);
                SwitchedLoad load = prepare(first)) {
            switchAsPlanned(first, second, load, records);
            first.close();
            try (var third = new SecuredCluster(directory.resolve("third"), nodes)) {
                failOver(second, third, load, records);
            }
        }
    }

    private static SwitchedLoad prepare(SecuredCluster cluster) throws Exception {
        cluster.run("topic create orders -p 4");
        cluster.call("PUT", USERS + "shop", "{'password':'first-password'}");
        cluster.run("acl add shop read write --topic orders");
        cluster.run("acl add shop read --group *");
        var load = new SwitchedLoad("first-password", newKey(cluster).path("key").asString());
        cluster.call("PUT", SwitchedLoad.QUEUE, "{'configs':{'share.delivery.count.limit':9}}");
        cluster.call(
                "PUT", "/topics/orders/webhooks/shipping", "{'url':'" + load.endpointUrl() + "'}");
        return load;
    }

    private static JsonNode newKey(SecuredCluster cluster) {
        return cluster.json("api-key create --user shop");
    }

    static String from(SecuredCluster source) {
        return "--source=%s --source-config=%s".formatted(source.brokers(), source.adminConfig);
    }

    static MirrorProcess mirror(Path directory, SecuredCluster source, SecuredCluster target)
            throws IOException {
        return new MirrorProcess(
                directory,
                "%s --command-config=%s -b %s"
                        .formatted(from(source), target.adminConfig, target.brokers())
                        .split(" "));
    }

    static void awaitCurrent(SecuredCluster standby) {
        soon().untilAsserted(() -> {
            Program status = standby.attempt("mirror status");
            assertThat(status.exitCode()).as(status.output()).isZero();
            for (String kind :
                    List.of(
                            "records",
                            "group offsets",
                            "queues",
                            "access control",
                            "idempotency keys",
                            "erasures")) {
                assertThat(status.output()).containsPattern(kind + " +current");
            }
        });
    }

    private void switchAsPlanned(
            SecuredCluster primary, SecuredCluster standby, SwitchedLoad load, int records)
            throws Exception {
        primary.call("PUT", USERS + "former", "{'password':'former-password'}");
        JsonNode revoked = newKey(primary);
        String bearer = "Bearer " + revoked.path("key").asString();
        rejectAJob(primary);
        primary.call("PUT", "/topics/mails/queues/obsolete", "");
        load.leavesJobs = true;
        load.start(primary);
        try (var _ = mirror(directory, primary, standby)) {
            load.awaitProgress(records);
            awaitCurrent(standby);
            assertThat(List.of(statusWith(standby, bearer), statusWith(standby, BASIC)))
                    .doesNotContain(401);
            assertThat(standby.call("GET", "/topics/mails/queues", "")).contains("obsolete");
        }
        // No mirror sees these happen.
        primary.run("api-key revoke " + revoked.path("id").asString());
        primary.run("user delete former");
        primary.call("DELETE", "/topics/mails/queues/obsolete", "");
        try (var _ = mirror(directory, primary, standby)) {
            soon().until(() ->
                    statusWith(standby, bearer) == 401 && statusWith(standby, BASIC) == 401);
            soon().until(() ->
                    !standby.call("GET", "/topics/mails/queues", "").contains("obsolete"));
            load.awaitProgress(records);
            assertThat(standby.attempt("mirror promote " + from(primary)).output())
                    .contains("still in use");

            assertThat(standby.run("mirror promote --dry-run " + from(primary)))
                    .contains("would promote");
            load.stop();
            load.password = "second-password";
            primary.call("PUT", USERS + "shop", "{'password':'second-password'}");
            soon().until(() -> standby.attempt("mirror promote " + from(primary)).exitCode() == 0);
        }
        int posts = load.postCount();
        load.leavesJobs = false;
        load.start(standby);
        load.repeatPosts(Math.max(1, posts - 50), posts);
        load.awaitProgress(records);
        Map<String, Integer> stored = load.drain();

        assertThat(report("planned switch", load, stored).values()).containsOnly(0L);
        assertThat(standby.call("GET", SwitchedLoad.QUEUE, ""))
                .contains("\"share.delivery.count.limit\":\"9\"");
        assertThat(standby.json("queue redrive mails senders").path("redriven").asInt()).isOne();
    }

    private static void rejectAJob(SecuredCluster cluster) throws Exception {
        String queue = "/topics/mails/queues/senders";
        cluster.run("topic create mails -p 1");
        cluster.call("POST", "/topics/mails/records", "1");
        JsonNode job =
                JsonMapper.shared().readTree(cluster.call("POST", queue + "/receive?wait=25s", ""));
        cluster.call(
                "POST", queue + "/reject", "{'receipts':[" + job.at("/records/0/receipt") + "]}");
    }

    private static int statusWith(SecuredCluster cluster, String authorization) throws Exception {
        return cluster.send(authorization, "GET", "/topics", "").statusCode();
    }

    private void failOver(
            SecuredCluster primary, SecuredCluster standby, SwitchedLoad load, int records)
            throws Exception {
        long completeMs;
        load.start(primary);
        try (var _ = mirror(directory, primary, standby)) {
            awaitCurrent(standby);
            load.awaitProgress(records);
            load.lose();
            // The topic's delivery log has a line of its own.
            String ofOrders =
                    standby.run("mirror promote --force --dry-run --topics orders --format json")
                            .lines()
                            .filter(line -> line.startsWith("{\"topic\":\"orders\""))
                            .findFirst()
                            .orElseThrow();
            completeMs =
                    Instant.parse(
                                    JsonMapper.shared()
                                            .readTree(ofOrders)
                                            .path("copied_up_to")
                                            .asString())
                            .toEpochMilli();
            assertThat(standby.run("mirror promote --force"))
                    .containsPattern("orders +20\\S+Z +unknown");
        }
        int posts = load.postCount();
        load.start(standby);
        load.awaitProgress(records);
        Map<String, Integer> stored = load.drain();
        report("failover", load, stored);
        load.acknowledged.forEach((value, atMs) ->
                assertThat(stored.containsKey(value) || atMs > completeMs)
                        .as("%s is lost", value)
                        .isTrue());

        // A key must never confirm a request whose record is missing.
        load.start(standby);
        load.repeatPosts(Math.max(1, posts - 100), posts);
        assertThat(report("failover, after the last 101 POSTs are repeated", load, load.drain()))
                .containsEntry("lost POSTs", 0L);
    }

    private static Map<String, Long> report(
            String event, SwitchedLoad load, Map<String, Integer> stored) {
        Map<String, Long> counts = new LinkedHashMap<>();
        new TreeMap<>(Map.of("produced", "records", "posted", "POSTs"))
                .forEach((prefix, name) -> {
                    counts.put(
                            "lost " + name,
                            load.acknowledged.keySet().stream()
                                    .filter(each ->
                                            each.startsWith(prefix) && !stored.containsKey(each))
                                    .count());
                    counts.put(
                            "duplicate " + name,
                            stored.entrySet().stream()
                                    .filter(each ->
                                            each.getKey().startsWith(prefix) && each.getValue() > 1)
                                    .count());
                });
        counts.put("repeated by the group", repeated(load.consumed));
        counts.put("repeated by the queue", repeated(load.worked));
        counts.put("repeated by the webhook", repeated(load.delivered));
        System.out.printf(
                "%s, with %d records and none skipped: %s%n",
                event, load.acknowledged.size(), counts);
        return counts;
    }

    private static long repeated(Map<String, Integer> counts) {
        return counts.values().stream().filter(count -> count > 1).count();
    }

    static ConditionFactory soon() {
        return await().pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(2));
    }
}

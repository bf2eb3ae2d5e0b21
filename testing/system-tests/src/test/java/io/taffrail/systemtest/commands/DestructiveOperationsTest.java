package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.cli.Taffrail;
import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs every destructive route and command as a dry run, checks that nothing has changed, applies
 * its plan and compares the result. The catalogues of routes and commands determine what must be
 * covered.
 */
@Tag("system")
class DestructiveOperationsTest {

    private static final String ADMIN = SecuredNode.ADMIN;
    private static final String V3 = "/v3/clusters/{cluster}/";
    private static final String STALE = "0000000000000000";

    /**
     * Writes that only add data, or that affect only the caller's own session or consumer. A
     * dismissed report stays in the history.
     */
    private static final Pattern HARMLESS_ROUTES =
            Pattern.compile(
                    "POST /topics/(?!.*/(rotate|dismiss|replay)).*|PUT /topics/.*/table/.*|POST /(tokens|transactions|inbound/.*)|POST /(subjects|compatibility)/.*|\\w+ /consumers/.*|POST /ui/v1/(sql|connectors|topics/.*/follow)|\\w+ /ui/v1/session|POST .*/account/password|POST /v3/clusters/[^/]+/(acls|acls:batch|api-keys|losses:dismiss|quorum/voters|members|topics|topics/[^/]+/records(:batch)?)");

    private static final Pattern HARMLESS_COMMANDS =
            Pattern.compile(
                    ".* (list|describe|get|check|infer|plugins|export)|topic create|connector (install|verify)|backup (create|verify)|restore|mirror (run|status|verify)|queue redrive|(queue|webhook) (record|resend|retry)|loss dismiss|webhook (target )?(test|attempts|skip)|webhook target resume|inbound results|api-key create|user-group add|schema register|controller add|cluster (invite|info|health|events|status|up|start|resume)|export|produce|consume|sql|doctor|secure|bench|completion|version|help|profile .*|up|gateway|connect|build|package");

    /** They need several nodes. The gateway's MultiNodePlansTest runs them. */
    private static final Set<String> MULTI_NODE_ROUTES =
            Set.of(
                    "DELETE brokers/{broker}",
                    "POST leader-elections",
                    "POST rebalance",
                    "DELETE rebalance",
                    "POST brokers/{broker}/decommission",
                    "DELETE quorum/voters/{controller}",
                    "POST topics/-/partitions/-/reassignment",
                    "PUT topics/{topic}/partitions/{partition}/reassignment",
                    "DELETE topics/{topic}/partitions/{partition}/reassignment",
                    "DELETE topics/{topic}/partitions/{partition}/transactions/{producer}",
                    "POST /ui/v1/canary/drill");

    /**
     * Tombstones, also of a schedule, and targets are ordinary records; the others do not pass
     * through the cluster.
     */
    private static final String UNAUDITED =
            "DELETE /topics/[^/]+/(records|table|scheduled).*|schedule cancel|(cluster|connector) .*|.*/targets/.*|webhook target .*";

    @TempDir private static Path directory;
    private static SecuredCalls node;
    private static int rowCount;

    private final String name = "n" + ++rowCount;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private String keyId = "";
    private String strayLog = "";

    private record Row(
            String operation, String input, String fixtures, String state, String result) {

        boolean isRoute() {
            return Character.isUpperCase(operation.charAt(0));
        }

        @Override
        public String toString() {
            return operation;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        node = new SecuredCalls(directory);
        node.call("PUT", "users/guest", "{'password':'s3cret'}");
        for (String resource :
                List.of("TOPIC *", "GROUP *", "TRANSACTIONAL_ID *", "CLUSTER kafka-cluster")) {
            allow("guest", "DESCRIBE", resource.split(" ")[0], resource.split(" ")[1]);
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void closeFixtures() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    static Stream<Row> rows() throws IOException {
        try (InputStream in =
                DestructiveOperationsTest.class.getResourceAsStream(
                        "/commands/destructive-operations.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" *\\| *"))
                    .map(cells -> new Row(cells[0], cells[1], cells[2], cells[3], cells[4]));
        }
    }

    @Test
    void everyRouteThatWritesIsHarmlessOrCovered() throws IOException {
        List<String> destructive =
                RouteTable.all().stream()
                        .filter(route -> route.is(Route.Trait.DESTRUCTIVE))
                        .map(route -> route.method() + " " + route.pattern())
                        .toList();
        assertThat(
                        RouteTable.all().stream()
                                .filter(route -> !Set.of("GET", "*").contains(route.method()))
                                .map(route -> route.method() + " " + route.pattern())
                                .filter(HARMLESS_ROUTES.asMatchPredicate().negate()))
                .containsExactlyInAnyOrderElementsOf(destructive);
        assertThat(
                        Stream.concat(
                                MULTI_NODE_ROUTES.stream(),
                                rows().filter(Row::isRoute)
                                        .map(row -> row.operation().replaceFirst("\\?.*", ""))))
                .containsExactlyInAnyOrderElementsOf(
                        destructive.stream().map(route -> route.replace(V3, "")).toList());
    }

    @Test
    void everyCommandIsHarmlessOrCovered() throws IOException {
        // A restart starts real nodes, so the next test runs only its plan.
        Set<String> covered = new HashSet<>(Set.of("cluster restart"));
        rows().filter(row -> !row.isRoute()).forEach(row -> covered.add(row.operation()));
        // It changes a backup target instead of the cluster. BackupTest runs it.
        covered.add("backup delete");
        // Its dry run has its own exit status. SetupTest runs it.
        covered.add("apply");
        // It needs two clusters. MirrorTest runs it.
        covered.add("mirror promote");
        // It would stop the other rows. StandbyGuideTest runs it.
        covered.add("cluster mode");
        // They need a worker with plugins. PipelineCommandsTest runs their plans.
        covered.addAll(Set.of("connector sink", "connector source", "connector resync"));
        // These need several nodes or an older cluster. GrowTest and JoinTest run them.
        covered.addAll(
                Set.of(
                        "cluster rebalance",
                        "cluster finalize-upgrade",
                        "broker decommission",
                        "controller remove",
                        "controller replace"));

        assertThat(
                        commands("", Taffrail.commandLine())
                                .filter(HARMLESS_COMMANDS.asMatchPredicate().negate()))
                .containsExactlyInAnyOrderElementsOf(covered);
    }

    @Test
    void aPlannedRestartFailsAfterItsNodeWasReplaced() throws Exception {
        var restart = new Row("cluster restart", "", "", "", "");
        prepare("process");
        String planId = planId(command(ADMIN, restart, "--dry-run"));
        assertThat(observe("process")).isEqualTo("running");
        prepare("process");

        assertThat(command(ADMIN, restart, "--plan-id", planId).output()).contains("has changed");
    }

    private static Stream<String> commands(String name, CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(name.strip())
                : command.getSubcommands().entrySet().stream()
                        .flatMap(each -> commands(name + " " + each.getKey(), each.getValue()));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aDryRunChangesNothingAndItsPlanIsApplied(Row row) throws Exception {
        for (String fixture : row.fixtures().split(" ")) {
            prepare(fixture);
        }
        String before = observe(row.state());
        Runnable requireUnchanged = () -> assertThat(observe(row.state())).isEqualTo(before);

        String newestEvent = newestEventOfAdmin();
        JsonNode plan =
                row.isRoute()
                        ? planAndApplyRoute(row, requireUnchanged)
                        : planAndApplyCommand(row, requireUnchanged);

        String expected =
                row.result().startsWith("/")
                        ? plan.requiredAt(row.result()).asString()
                        : fill(row.result());
        await().pollDelay(Duration.ZERO)
                .untilAsserted(() ->
                        assertThat(observe(row.state()).replaceFirst("^\\d+ (?=[A-Z])", ""))
                                .isEqualTo(expected));
        assertThat(observe(row.state())).isNotEqualTo(before);
        if (!row.operation().matches(UNAUDITED)) {
            await().pollDelay(Duration.ZERO).until(() -> !newestEventOfAdmin().equals(newestEvent));
        }
    }

    private String newestEventOfAdmin() {
        return observe("/ui/v1/events?limit=1&q=User:admin#/items/0/index");
    }

    private JsonNode planAndApplyRoute(Row row, Runnable requireUnchanged) {
        HttpResponse<String> dryRun = request(ADMIN, row, "dry_run");
        assertThat(dryRun.statusCode()).as(dryRun.body()).isEqualTo(200);
        JsonNode plan = JsonMapper.shared().readTree(dryRun.body());
        assertThat(request(ADMIN, row, "dryrun=true").statusCode()).isEqualTo(400);
        assertThat(request(ADMIN, row, "dry_run=maybe").statusCode()).isEqualTo(400);
        assertThat(request(ADMIN, row, "plan_id=" + STALE).body()).contains("\"error_code\":40901");
        assertThat(request("guest", row, "dry_run=true").body()).contains("\"error_code\":403");
        requireUnchanged.run();

        HttpResponse<String> applied =
                request(ADMIN, row, "plan_id=" + plan.path("plan_id").asString());
        assertThat(applied.statusCode()).as(applied.body()).isIn(200, 201, 202, 204);
        return plan;
    }

    private HttpResponse<String> request(String user, Row row, String parameter) {
        String[] route = row.operation().split(" ");
        String path =
                route[1].replace("{cluster}", "0")
                        .replaceAll("(webhooks|inbound)/\\{name}", "$1/\\$N")
                        .replace("{partition}", "0")
                        .replace("{key}", "k")
                        .replace("{id}", keyId)
                        .replace("{name}", "compression.type")
                        .replace("{context}", ".$N")
                        .replaceAll("\\{(broker|version)}", "1")
                        .replaceAll("\\{\\w+}", name);
        return node.send(
                user,
                route[0],
                fill(path) + (path.contains("?") ? "&" : "?") + parameter,
                fill(row.input()));
    }

    private JsonNode planAndApplyCommand(Row row, Runnable requireUnchanged) {
        String execute = row.operation().equals("group reset") ? "--execute" : "";
        Program dryRun = command(ADMIN, row, "--dry-run");
        String planId = planId(dryRun);
        assertThat(command(ADMIN, row, execute, "--plan-id", STALE).output())
                .contains("has changed");
        if (!row.operation().matches("(cluster|connector) .*")) {
            assertThat(command("guest", row, "--dry-run").output())
                    .containsIgnoringCase("authoriz");
        }
        requireUnchanged.run();

        Program applied = command(ADMIN, row, execute, "--plan-id", planId);
        assertThat(applied.exitCode()).as(applied.output()).isZero();
        return JsonMapper.shared()
                .readTree(
                        dryRun.output()
                                .lines()
                                .filter(line -> line.startsWith("{"))
                                .findFirst()
                                .orElse("{}"));
    }

    private static String planId(Program dryRun) {
        Matcher id = Pattern.compile("plan id: (\\w{16})").matcher(dryRun.output());
        assertThat(dryRun.exitCode() == 0 && id.find()).as(dryRun.output()).isTrue();
        return id.group(1);
    }

    private Program command(String user, Row row, String... options) {
        String address =
                switch (row.operation().split(" ")[0]) {
                    case "cluster" -> "--data " + directory.resolve(name);
                    case "connector" -> "--format json --connect " + node.workerUrl();
                    default -> "--format json --http " + node.httpUrl();
                };
        String line =
                String.join(
                        " ",
                        row.operation(),
                        fill(row.input()),
                        address,
                        String.join(" ", options));
        String input =
                row.operation().equals("topic import")
                        ? fill("{\"name\":\"$N\",\"partitions\":2}")
                        : SecuredNode.PASSWORD;
        return node.run(user, input, List.of(line.strip().split(" +")));
    }

    private String fill(String text) {
        return text.replace("$N", name)
                .replace("$STRAY", strayLog)
                .replace("$KEY", keyId)
                .replace("$URL", node.workerUrl());
    }

    private String observe(String state) {
        switch (state) {
            case "worker" -> {
                return node.workerState();
            }
            case "stray" -> {
                return Boolean.toString(Files.exists(Path.of(strayLog)));
            }
            case "quota", "member" -> {
                String list = state.equals("quota") ? "quotas" : "user-groups";
                return Boolean.toString(
                        node.call("GET", list, "").toString().contains('"' + name + '"'));
            }
            case "login" -> {
                return Integer.toString(node.send(name, "GET", "/v3/clusters", "").statusCode());
            }
            case "process" -> {
                String status =
                        TaffrailCommand.run(
                                        "cluster",
                                        "status",
                                        "--format",
                                        "json",
                                        "--data",
                                        directory.resolve(name).toString())
                                .output();
                return JsonMapper.shared().readTree(status).path("state").asString();
            }
            default -> {
                String[] parts = (fill(state) + "#").split("#", -1);
                HttpResponse<String> response = node.send(ADMIN, "GET", parts[0], "");
                JsonNode value = JsonMapper.shared().readTree(response.body()).at(parts[1]);
                return response.statusCode() != 200
                        ? Integer.toString(response.statusCode())
                        : value.isString() ? value.asString() : value.toString();
            }
        }
    }

    private void prepare(String fixture) throws Exception {
        switch (fixture) {
            case "" -> {}
            case "topic", "table" -> {
                String setting =
                        fixture.equals("table")
                                ? "'cleanup.policy','value':'compact'"
                                : "'compression.type','value':'uncompressed'";
                node.call(
                        "POST",
                        "topics",
                        fill(
                                "{'topic_name':'$N','partitions_count':1,'configs':[{'name':"
                                        + setting
                                        + "}]}"));
                for (int i = 0; i < 3; i++) {
                    produce();
                }
            }
            case "group" ->
                    assertThat(
                                    node.run(
                                                    ADMIN,
                                                    "",
                                                    List.of(
                                                            "group",
                                                            "reset",
                                                            name,
                                                            "-t",
                                                            name,
                                                            "--to",
                                                            "1",
                                                            "--execute"))
                                            .exitCode())
                            .isZero();
            case "pending" ->
                    node.call(
                            "POST", fill("/topics/$N/records?deliver_after=1d&deliver_id=$N"), "1");
            case "queue" -> node.call("PUT", fill("/topics/$N/queues/$N"), "");
            case "letter" -> {
                String queue = fill("/topics/$N/queues/$N");
                JsonNode job =
                        node.call("POST", queue + "/receive?limit=1&wait=30s", "").at("/records/0");
                node.call(
                        "POST",
                        queue + "/reject",
                        "{'receipts':[%s]}".formatted(job.get("receipt")));
                await().until(() ->
                        node.call("GET", queue, "").path("dead_lettered").asInt(0) == 1);
            }
            case "paused" ->
                    node.call(
                            "PUT",
                            fill("/topics/$N/queues/$N"),
                            "{'configs':{'share.paused':true}}");
            case "webhook" ->
                    node.call(
                            "PUT",
                            fill("/topics/$N/webhooks/$N"),
                            fill("{'url':'$URL','configs':{'share.paused':true}}"));
            case "target" -> {
                String webhook = fill("/topics/$N/webhooks/$N");
                node.call("PUT", webhook, "{'targets':true,'configs':{'share.paused':true}}");
                node.call("PUT", webhook + "/targets/k", fill("{'url':'$URL'}"));
            }
            case "inbound" ->
                    node.call("PUT", fill("/topics/$N/inbound/$N"), "{'sender':'github'}");
            case "subject" ->
                    node.call("POST", fill("/subjects/$N/versions"), "{'schema':'\\'int\\''}");
            case "level" -> node.call("PUT", fill("/config/$N"), "{'compatibility':'NONE'}");
            case "mode" -> node.call("PUT", fill("/mode/$N"), "{'mode':'READONLY'}");
            case "context" -> {
                node.call("POST", fill("/subjects/:.$N:s/versions"), "{'schema':'\\'int\\''}");
                node.call("DELETE", fill("/contexts/.$N/subjects/s"), "");
                node.call("DELETE", fill("/contexts/.$N/subjects/s?permanent=true"), "");
            }
            case "user" -> node.call("PUT", fill("users/$N"), "{'password':'s3cret'}");
            case "member" -> node.call("PUT", fill("user-groups/$N/members/$N"), "");
            case "quota" ->
                    node.call(
                            "POST",
                            "quotas:alter",
                            fill("{'user':'$N','quotas':{'consumer_byte_rate':1000}}"));
            case "acl" -> allow(name, "READ", "TOPIC", "t");
            case "key" ->
                    keyId =
                            node.call("POST", "api-keys", fill("{'user_name':'$N'}"))
                                    .path("id")
                                    .asString();
            case "stray" -> strayLog = node.takeStrayLog();
            case "transaction" -> beginTransaction(transactionalProducer());
            case "process" -> startStandIn();
            default -> throw new IllegalArgumentException(fixture);
        }
    }

    private void produce() {
        node.call("POST", fill("/topics/$N/records?key=k"), "1");
    }

    private static void allow(String user, String operation, String type, String resource) {
        node.call(
                "POST",
                "acls",
                "{'resource_type':'%s','resource_name':'%s','pattern_type':'LITERAL','principal':'User:%s','host':'*','operation':'%s','permission':'ALLOW'}"
                        .formatted(type, resource, user, operation));
    }

    private KafkaProducer<byte[], byte[]> transactionalProducer() {
        Properties properties = node.kafka(ADMIN);
        properties.put("transactional.id", name);
        var producer =
                new KafkaProducer<>(
                        properties, new ByteArraySerializer(), new ByteArraySerializer());
        opened.add(() -> producer.close(Duration.ZERO));
        producer.initTransactions();
        return producer;
    }

    private void beginTransaction(KafkaProducer<byte[], byte[]> producer) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(name, new byte[1])).get();
    }

    /** A process that the commands recognize as the only node of a local cluster. */
    private void startStandIn() throws IOException {
        Path broker = Files.createDirectories(directory.resolve(name).resolve("broker-1"));
        Files.writeString(
                broker.resolveSibling("cluster.properties"),
                "brokers=1\nkafka-port=1\nport-base=2\n");
        Process process =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "read line",
                                broker.resolve("node.properties").toString())
                        .start();
        opened.add(process::destroyForcibly);
        Files.writeString(broker.resolve("pid"), Long.toString(process.pid()));
    }

    @Test
    void plansOfARecreatedTopicAreRejected() throws Exception {
        List<Row> ofTopic = rows().filter(row -> row.fixtures().equals("topic")).toList();
        prepare("topic");
        List<String> planIds =
                ofTopic.stream()
                        .map(row ->
                                row.isRoute()
                                        ? JsonMapper.shared()
                                                .readTree(request(ADMIN, row, "dry_run").body())
                                                .path("plan_id")
                                                .asString()
                                        : planId(command(ADMIN, row, "--dry-run")))
                        .toList();
        node.call("DELETE", "topics/" + name, "");
        prepare("topic");

        for (int i = 0; i < ofTopic.size(); i++) {
            Row row = ofTopic.get(i);
            assertThat(
                            row.isRoute()
                                    ? request(ADMIN, row, "plan_id=" + planIds.get(i)).body()
                                    : command(ADMIN, row, "--plan-id", planIds.get(i)).output())
                    .as(row.operation())
                    .contains("has changed");
        }
    }

    @Test
    void aResetCommitsThePreviewedOffsetsAfterMoreRecordsArrive() throws Exception {
        prepare("topic");
        prepare("group");
        String reset = fill("consumer-groups/$N/offsets:reset");
        assertThat(node.call("POST", reset, "{'to':'latest','topics':[]}").path("data")).isEmpty();
        JsonNode plan = node.call("POST", reset + "?dry_run", "{'to':'latest'}");
        String apply = reset + "?plan_id=" + plan.path("plan_id").asString();
        produce();

        assertThat(node.send(ADMIN, "POST", apply, "{'to':'latest'}").statusCode()).isEqualTo(409);
        node.call("POST", apply, "{'to':'" + plan.path("position").asString() + "'}");

        assertThat(observe("consumer-groups/$N/lags#/data/0/committed_offset")).isEqualTo("3");
    }

    @Test
    void aPlannedAbortSparesTheNextTransaction() throws Exception {
        prepare("topic");
        KafkaProducer<byte[], byte[]> producer = transactionalProducer();
        beginTransaction(producer);
        String planId =
                node.call("DELETE", fill("transactions/$N?dry_run"), "").path("plan_id").asString();
        producer.commitTransaction();
        beginTransaction(producer);

        assertThat(
                        node.send(ADMIN, "DELETE", fill("transactions/$N?plan_id=") + planId, "")
                                .statusCode())
                .isEqualTo(409);
        producer.commitTransaction();
    }

    @Test
    void dryRunsFailWhereTheOperationWould() throws Exception {
        prepare("topic");
        prepare("group");

        assertThat(node.send(ADMIN, "DELETE", "topics/__consumer_offsets?dry_run", "").statusCode())
                .isEqualTo(400);
        assertThat(
                        node.run(
                                        ADMIN,
                                        "",
                                        List.of(
                                                "topic",
                                                "delete",
                                                "__consumer_offsets",
                                                "--dry-run"))
                                .exitCode())
                .isOne();
        assertThat(
                        node.send(
                                        ADMIN,
                                        "PUT",
                                        fill("topics/$N/partitions/0/reassignment?dry_run"),
                                        "{'replicas':[7]}")
                                .statusCode())
                .isEqualTo(400);
        assertThat(
                        node.send(ADMIN, "POST", fill("/topics/$N/records?dry_run=true"), "1")
                                .statusCode())
                .isEqualTo(400);
        assertThat(
                        node.run(
                                        ADMIN,
                                        "",
                                        List.of(
                                                "acl",
                                                "add",
                                                name,
                                                "all",
                                                "--topic",
                                                "*",
                                                "--prefix",
                                                "--deny"))
                                .output())
                .contains("not a wildcard");
        for (String partitions : List.of("[0.9]", "[null]")) {
            assertThat(
                            node.send(
                                            ADMIN,
                                            "POST",
                                            fill("topics/$N/records:delete"),
                                            "{'before':'end','partitions':" + partitions + "}")
                                    .statusCode())
                    .isEqualTo(400);
        }
        assertThat(observe("topics/$N/partitions/0/offset"))
                .contains("\"earliest_offset\":0,\"latest_offset\":3");
    }
}

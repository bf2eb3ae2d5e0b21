package io.taffrail.systemtest.commands;

import static io.taffrail.systemtest.SecuredNode.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code taffrail apply} and {@code taffrail export} on secured nodes. Each test has a prefix. */
@Tag("system")
class SetupTest {

    private static final Map<String, String> SETTINGS =
            Map.of(
                    "share.coordinator.state.topic.num.partitions",
                    "1",
                    "auto.create.topics.enable",
                    "false");
    private static final String SECRET = "whsec_SEKRETAAAAAAAAAAAAAAAAAAAAAAAAAA";
    private static final int DIFFERS = 4;

    private static SecuredCalls node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = new SecuredCalls(directory, SETTINGS);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Program run(SecuredCalls on, String user, String input, String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        if (!line.contains("--http")) {
            words.addAll(List.of("--http", on.httpUrl()));
        }
        Program program = on.run(user, input.replace("RECEIVER", on.workerUrl()), words);
        assertThat(program.output()).doesNotContain("SEKRET");
        return program;
    }

    private static String succeed(SecuredCalls on, String user, String input, String line) {
        Program program = run(on, user, input, line);
        assertThat(program.exitCode()).as(program.output()).isZero();
        return program.output();
    }

    /** Also checks that a second run would change nothing. */
    private static String apply(SecuredCalls on, String user, String file, String options) {
        String output = succeed(on, user, file, "apply - " + options);
        succeed(on, user, file, "apply - --dry-run " + options);
        return output;
    }

    private static String apply(String file, String options) {
        return apply(node, ADMIN, file, options);
    }

    private static String export(SecuredCalls from) {
        return succeed(from, ADMIN, "", "export").replaceAll("Connectors are not exported.*\n", "");
    }

    private static String withVariables(String file) {
        return file.replace("${WEBHOOK_ORDERS_MAIL_URL}", "RECEIVER/SEKRET")
                .replace("${WEBHOOK_ORDERS_MAIL_SECRET}", SECRET)
                .replaceAll("\\$\\{(WEBHOOK|INBOUND)_\\w+}", "SEKRET");
    }

    private static JsonNode get(String path) {
        return node.call("GET", path, "");
    }

    private static int status(String path) {
        return node.send(ADMIN, "GET", path, "").statusCode();
    }

    @Test
    void anExportRecreatesEveryKindOfResource(@TempDir Path first, @TempDir Path second)
            throws Exception {
        String everything =
                withVariables(
                        Files.readString(Path.of("src/test/resources/setup/everything.yaml")));
        String exported;
        JsonNode retries;
        try (var source = new SecuredCalls(first, SETTINGS)) {
            // The deleted version makes the numbers of the two clusters differ.
            source.call("POST", "/subjects/address/versions", "{'schema':'\\\"int\\\"'}");
            source.call("DELETE", "/subjects/address", "");
            apply(source, ADMIN, everything, "");
            source.call("PUT", "/topics/orders/webhooks/plain", "{'targets':true}");
            source.call("PUT", "/topics/orders/queues/plain", "");
            exported = export(source);
            retries = source.call("GET", "/topics/orders/webhooks/plain", "").at("/queue/configs");
            succeed(source, ADMIN, withVariables(exported), "apply - --prune * --dry-run");
        }
        assertThat(exported)
                .contains(
                        "name: 'no'",
                        "group: '1.10'",
                        "secret: ${INBOUND_NO_SCALE_SECRET}",
                        "$${price}",
                        "user_groups:",
                        "acls:",
                        "quotas:")
                .doesNotContain("_schemas", "replicas");

        try (var target = new SecuredCalls(second, SETTINGS)) {
            target.call("POST", "topics", "{'topic_name':'orders','partitions_count':3}");
            target.call("POST", "/topics/orders/records", "'backlog'");
            apply(target, ADMIN, withVariables(exported), "");

            assertThat(export(target)).isEqualTo(exported);
            for (String queue : List.of("packers", "plain")) {
                assertThat(
                                target.call(
                                                "POST",
                                                "/topics/orders/queues/"
                                                        + queue
                                                        + "/receive?wait=25s",
                                                "")
                                        .toString())
                        .contains("backlog");
            }
            assertThat(target.call("GET", "/topics/orders/webhooks/plain", "").at("/queue/configs"))
                    .isEqualTo(retries);
            assertThat(
                            target.call(
                                            "GET",
                                            "/subjects/customers-value/versions/1?format=resolved",
                                            "")
                                    .toString())
                    .contains("city");
        }
    }

    @Test
    void theGuideShowsWhatItsFilePrints() throws IOException {
        String guide = Files.readString(SourceTree.resolve("docs/guides/setup.md"));

        assertThat(guide).contains("```text\n" + apply(guide.split("```(yaml)?\n")[1], "") + "```");
    }

    @Test
    void everyErrorHasItsLineAndNothingChanges() {
        Program program =
                run(
                        node,
                        ADMIN,
                        """
                        topics:
                          - name: bad-a
                          - name: bad-b
                            settings:
                              retenshun: 5
                        queues:
                          - topic: bad-a
                            group: g
                            configs:
                              share.ordering: sideways
                          - {topic: bad-missing, group: h}
                        webhooks:
                          - topic: bad-a
                            name: w
                            url: RECEIVER/SEKRET
                            secret: SEKRET
                        inbound:
                          - {topic: bad-a, name: i, sender: gitbub}
                        schemas:
                          - {subject: bad-a-value, schema: '"int"'}
                          - {subject: bad-a-value, schema: '"string"'}
                        acls:
                          - {principal: "user:bob", preset: producer, topic: bad-a}
                        quotas:
                          - {user: bad-bob, quotas: {speed: 5}}
                        """,
                        "apply -");

        assertThat(program.exitCode()).isEqualTo(1);
        assertThat(program.output().lines().skip(1).map(line -> line.split(":")[1]))
                .as(program.output())
                .containsExactly("5", "10", "11", "16", "18", "21", "23", "25");
        assertThat(status("topics/bad-a")).isEqualTo(404);
        assertThat(status("/subjects/bad-a-value/versions")).isEqualTo(404);
    }

    @Test
    void aQueueWithAConsumerGroupsNameIsRejectedBeforeAnyChange() throws Exception {
        apply("topics: [{name: taken-a}]", "");
        try (Admin admin = Admin.create(node.kafka(ADMIN))) {
            admin.alterConsumerGroupOffsets(
                            "taken",
                            Map.of(new TopicPartition("taken-a", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        String file = "topics: [{name: taken-b}]\nqueues: [{topic: taken-b, group: taken}]";

        assertThat(run(node, ADMIN, file, "apply -").output())
                .contains(":2: group taken is a consumer group", "nothing was changed");
        assertThat(status("topics/taken-b")).isEqualTo(404);
    }

    @Test
    void aTopicThatAPruneKeepsAlsoKeepsTheSubjectsOfItsRecords() {
        apply(
                """
                topics: [{name: kept-a}]
                schemas:
                  - {subject: kept-a-shop.Added, schema: '"int"'}
                  - {subject: kept-b-shop.Added, schema: '"int"'}
                """,
                "");

        assertThat(apply("topics: []", "--prune kept-"))
                .contains("deleted schema kept-b-shop.Added", " 1 deleted");
    }

    @Test
    void aPruneKeepsAliasesAndWhatTheyStandFor() {
        apply(
                """
                topics: [{name: other-x}]
                schemas:
                  - {subject: aliased-own-value, schema: '"int"'}
                  - {subject: aliased-shared-value, schema: '"int"'}
                  - {subject: aliased-unused-value, schema: '"int"'}
                  - {subject: other-z-value, schema: '"int"'}
                """,
                "");
        node.send(ADMIN, "PUT", "/config/aliased-own-value", "{'alias':'other-z-value'}");
        node.send(ADMIN, "PUT", "/config/other-x-value", "{'alias':'aliased-shared-value'}");

        assertThat(apply("topics: []", "--prune aliased-"))
                .contains("deleted schema aliased-unused-value", " 1 deleted");
    }

    @Test
    void onlyADryRunCanAssumeATopic() {
        assertThat(node.send(ADMIN, "PUT", "/topics/absent/queues/q?new_topic=true", "").body())
                .contains("only to a dry run");
        assertThat(node.send(ADMIN, "PUT", "/topics/absent/queues/q?dry_run=true", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void aPruneRemovesWhatIsNotNamedButNoTopicPositionOrHold() {
        apply(
                """
                topics:
                  - {name: old-a, settings: {retention.ms: 1d, compression.type: lz4}}
                  - {name: old-b, settings: {retention.ms: -1}}
                  - {name: other-a}
                schemas:
                  - {subject: old-part, schema: '{"type":"enum","name":"E","symbols":["A"]}'}
                  - {subject: old-a-value, schema: '["null","E"]', references: [{name: E, subject: old-part}]}
                  - {subject: old-b-value, schema: '"int"'}
                queues:
                  - {topic: old-a, group: old-q, keep_unread: true, rate_limit: 5, configs: {share.ordering: key, share.paused: true}}
                  - {topic: old-a, group: old-r, keep_unread: true}
                webhooks:
                  - {topic: old-a, name: w, url: RECEIVER, body: value, headers: {X-Key: SEKRET}, filter: /a=1}
                  - {topic: old-a, name: x, url: RECEIVER}
                inbound:
                  - {topic: old-a, name: i, sender: github, key_from: /id}
                  - {topic: old-a, name: j, sender: url}
                  - {topic: other-a, name: k, sender: github}
                user_groups:
                  - {name: old-team, members: [a, b]}
                acls:
                  - {principal: "User:a", preset: webhook, topic: old-a}
                  - {principal: "User:a", preset: producer, topic: other-a}
                quotas:
                  - {user: old-a, quotas: {producer_byte_rate: 1000}}
                """,
                "");
        String smaller =
                """
                topics:
                  - {name: old-a, settings: {retention.ms: 1d}}
                queues:
                  - {topic: old-a, group: old-q}
                webhooks:
                  - {topic: old-a, name: w, url: RECEIVER}
                inbound:
                  - {topic: old-a, name: i, sender: github}
                user_groups:
                  - {name: old-team, members: a}
                """;
        assertThat(apply(smaller, "")).contains("0 created, 0 changed, 0 deleted");

        assertThat(apply(smaller, "--prune old-"))
                .contains(
                        "Topic old-b is not in the file",
                        "Queue old-r on topic old-a is not in the file",
                        "Webhook x on topic old-a is not in the file");

        assertThat(succeed(node, ADMIN, "", "export --prefix old-"))
                .startsWith(
                        """
                        # Set these variables before you apply this file:
                        #   WEBHOOK_OLD_A_W_URL
                        #   WEBHOOK_OLD_A_W_SECRET
                        #   WEBHOOK_OLD_A_X_URL
                        #   WEBHOOK_OLD_A_X_SECRET
                        #   INBOUND_OLD_A_I_SECRET
                        topics:
                          - name: old-a
                            partitions: 1
                            settings:
                              max.message.bytes: 10551296
                              retention.groups: old-q,old-r
                              retention.ms: 86400000
                          - name: old-b
                            partitions: 1
                            settings:
                              retention.ms: -1
                        user_groups:
                          - name: old-team
                            members:
                              - a
                        schemas:
                          - subject: old-b-value
                            schemaType: AVRO
                            schema: '"int"'
                        queues:
                          - topic: old-a
                            group: old-q
                            keep_unread: true
                            configs:
                              share.paused: true
                          - topic: old-a
                            group: old-r
                            keep_unread: true
                        webhooks:
                          - topic: old-a
                            name: w
                            url: ${WEBHOOK_OLD_A_W_URL}
                            secret: ${WEBHOOK_OLD_A_W_SECRET}
                          - topic: old-a
                            name: x
                            url: ${WEBHOOK_OLD_A_X_URL}
                            secret: ${WEBHOOK_OLD_A_X_SECRET}
                        inbound:
                          - topic: old-a
                            name: i
                            sender: github
                            secret: ${INBOUND_OLD_A_I_SECRET}
                            type_from: header:x-github-event
                        Connectors are not exported\
                        """);
        assertThat(succeed(node, ADMIN, "", "export --prefix other-"))
                .contains("name: k", "User:a");
    }

    @Test
    void aShorterRetentionIsMarkedAndItsPlanFailsForARecreatedTopic() {
        apply("topics: [{name: short-a}]", "");
        String file = "topics: [{name: short-a, settings: {retention.ms: 1h}}]";
        Program dryRun = run(node, ADMIN, file, "apply - --dry-run --format json");
        assertThat(dryRun.exitCode()).isEqualTo(DIFFERS);
        assertThat(dryRun.output())
                .contains(
                        "\"is_loss\":true",
                        "{\"name\":\"retention.ms\",\"before\":null,\"after\":\"3600000\"}");

        node.call("DELETE", "topics/short-a", "");
        apply("topics: [{name: short-a}]", "");

        assertThat(run(node, ADMIN, file, "apply - --plan-id " + planId(dryRun)).output())
                .contains("has changed");
        assertThat(
                        succeed(
                                node,
                                ADMIN,
                                file,
                                "apply - --plan-id "
                                        + planId(run(node, ADMIN, file, "apply - --dry-run"))))
                .contains("changed topic short-a");
    }

    private static String planId(Program dryRun) {
        return dryRun.output().replaceFirst("(?s).*plan id: (\\w+).*", "$1");
    }

    @Test
    void aChangedSecretIsRotatedAndAChangedHeaderReplaced() {
        String file =
                """
                topics: [{name: secret-a}]
                webhooks: [{topic: secret-a, name: w, url: RECEIVER/SEKRETA, secret: %s, headers: {X-Key: SEKRETA}}]
                inbound: [{topic: secret-a, name: i, sender: url, secret: SEKRETAAAAAAAAAAAA}]
                """
                        .formatted(SECRET);
        apply(file, "");

        assertThat(apply(file.replace("SEKRETA", "SEKRETB"), ""))
                .contains(
                        "url: ",
                        "headers: X-Key=(hidden) -> X-Key=(hidden)",
                        "secret: (hidden) -> (hidden)",
                        "2 changed");

        assertThat(get("/topics/secret-a/webhooks/w").path("secret_count").asInt()).isEqualTo(2);
        String url = get("/topics/secret-a/inbound/i").path("path").asString();
        assertThat(
                        node.send(ADMIN, "POST", url + "?access_token=SEKRETBAAAAAAAAAAA", "{}")
                                .statusCode())
                .isEqualTo(200);
    }

    @Test
    void aDeletedTopicIsRecreatedWithItsQueue() {
        String file =
                """
                topics: [{name: again-a}]
                queues: [{topic: again-a, group: again-q, keep_unread: true}]
                webhooks: [{topic: again-a, name: w, url: RECEIVER, configs: {share.auto.offset.reset: latest}}]
                inbound: [{topic: again-a, name: i, sender: github}]
                """;
        apply(file, "");
        node.call(
                "PUT",
                "/topics/again-a/queues/again-q",
                "{'configs':{'share.delivery.delay.ms':3600000}}");
        node.call("DELETE", "topics/again-a", "");

        assertThat(apply(file, "--prune again-"))
                .contains("created topic again-a", "created queue again-q");

        node.call("POST", "/topics/again-a/records", "'job'");
        assertThat(
                        node.call("POST", "/topics/again-a/queues/again-q/receive?wait=25s", "")
                                .toString())
                .contains("\"job\"");
    }

    @Test
    void aTeamAppliesAFileWithinItsPrefix() throws IOException {
        for (String guide : List.of("authorization", "setup")) {
            Files.readAllLines(SourceTree.resolve("docs/guides/" + guide + ".md")).stream()
                    .filter(line -> line.matches("(\\$ )?taffrail .*payments.*"))
                    .forEach(line ->
                            succeed(node, ADMIN, "", line.replaceFirst(".*?taffrail ", "")));
        }
        node.call("PUT", "users/erin", "{'password':'" + SecuredNode.PASSWORD + "'}");
        String file =
                """
                topics: [{name: pay-jobs, partitions: 1, settings: {retention.ms: 1d}}]
                schemas: [{subject: pay-jobs-value, compatibility: FULL, schema: '"string"'}]
                queues: [{topic: pay-jobs, group: pay-workers, keep_unread: true, configs: {share.ordering: key}}]
                webhooks: [{topic: pay-jobs, name: w, url: RECEIVER, rate_limit: 5}]
                inbound: [{topic: pay-jobs, name: i, sender: github}]
                """;
        assertThat(apply(node, "erin", file, "")).contains("5 created");
        assertThat(
                        apply(
                                node,
                                "erin",
                                file.replace("partitions: 1", "partitions: 2")
                                        .replaceAll("(inbound|schemas).*", ""),
                                "--prune pay-"))
                .contains("2 deleted", "The section acls is not pruned");
        assertThat(succeed(node, "erin", "", "export --prefix pay-"))
                .contains("group: pay-workers", "The section acls is not exported");

        Program beyond =
                run(
                        node,
                        "erin",
                        """
                        topics:
                          - name: pay-new
                          - name: foreign
                        schemas: [{subject: foreign-value, schema: '"string"'}]
                        acls: [{principal: "User:erin", preset: producer, topic: foreign}]
                        """,
                        "apply -");
        assertThat(beyond.output().lines().skip(1))
                .as(beyond.output())
                .allMatch(line -> line.contains("not authorized"))
                .map(line -> line.split(":")[1])
                .containsExactly("3", "4", "5");
        assertThat(status("topics/pay-new")).isEqualTo(404);
    }

    @Test
    void retentionWaitsForEachOfManyQueuesAndWebhooksOfOneTopic() {
        List<String> names = IntStream.range(0, 20).mapToObj(i -> "many-" + i).toList();
        StringBuilder queues = new StringBuilder("queues:\n");
        StringBuilder webhooks = new StringBuilder("webhooks:\n");
        for (String name : names) {
            queues.append("  - {topic: many, group: %s, keep_unread: true}\n".formatted(name));
            webhooks.append(
                    "  - {topic: many, name: %s, targets: true, keep_unread: true}\n"
                            .formatted(name));
        }

        String output = apply("topics: [{name: many}]\n" + queues + webhooks, "");

        assertThat(output).contains("41 created");
        assertThat(get("topics/many/configs/retention.groups").path("value").asString().split(","))
                .hasSize(40)
                .containsAll(names);
    }

    @Test
    void aRunThatIsInterruptedAfterAnyChangeCompletesWhenRepeated() throws IOException {
        String file =
                """
                topics: [{name: cut-N}]
                user_groups: [{name: cut-N, members: [a, b]}]
                acls: [{principal: "Group:cut-N", preset: producer, topic: cut-N}]
                schemas:
                  - {subject: cut-N-value, compatibility: NONE, schema: '"int"'}
                  - {subject: cut-N-value, schema: '"string"'}
                  - {subject: cut-N-value, compatibility: FULL}
                queues: [{topic: cut-N, group: cut-N, keep_unread: true}]
                webhooks: [{topic: cut-N, name: w, targets: true}]
                """;
        apply(file.replace("cut-N", "cut-whole"), "");
        String expected = succeed(node, ADMIN, "", "export --prefix cut-whole");
        var writesLeft = new AtomicInteger();
        HttpServer proxy = losingProxy(writesLeft);
        try {
            for (int writes = 1; writes <= 10; writes++) {
                String name = "cut-" + writes + "x";
                writesLeft.set(writes);
                assertThat(
                                run(
                                                node,
                                                ADMIN,
                                                file.replace("cut-N", name),
                                                "apply - --http http://127.0.0.1:"
                                                        + proxy.getAddress().getPort())
                                        .output())
                        .contains("Apply the file again to continue.");

                apply(file.replace("cut-N", name), "");

                assertThat(succeed(node, ADMIN, "", "export --prefix " + name))
                        .isEqualTo(expected.replace("cut-whole", name));
            }
        } finally {
            proxy.stop(0);
        }
    }

    /** Forwards requests, and loses the response to the last write that it allows. */
    private static HttpServer losingProxy(AtomicInteger writesLeft) throws IOException {
        HttpServer proxy =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String method = exchange.getRequestMethod();
                        String path = exchange.getRequestURI().toString();
                        HttpResponse<String> response =
                                node.send(
                                        ADMIN,
                                        method,
                                        path,
                                        new String(
                                                exchange.getRequestBody().readAllBytes(),
                                                StandardCharsets.UTF_8));
                        boolean isWrite =
                                !method.equals("GET")
                                        && !path.contains("dry_run")
                                        && !path.matches("/subjects/[^/]+");
                        if (!isWrite || writesLeft.decrementAndGet() > 0) {
                            byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
                            exchange.sendResponseHeaders(
                                    response.statusCode(), body.length == 0 ? -1 : body.length);
                            exchange.getResponseBody().write(body);
                        }
                    }
                });
        proxy.start();
        return proxy;
    }
}

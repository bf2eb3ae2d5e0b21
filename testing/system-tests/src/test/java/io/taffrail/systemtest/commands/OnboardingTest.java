package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.CurrentPython;
import io.taffrail.systemtest.NodePackages;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of a team works with only the grants of the authorization guide. */
@Tag("system")
class OnboardingTest {

    private static SecuredCalls node;

    @BeforeAll
    static void onboard(@TempDir Path directory) throws Exception {
        node =
                new SecuredCalls(
                        directory, Map.of("share.coordinator.state.topic.num.partitions", "1"));
        Files.readAllLines(SourceTree.resolve("docs/guides/authorization.md")).stream()
                .filter(line -> line.startsWith("$ taffrail") && line.contains("payments"))
                .forEach(line -> run(line.substring("$ taffrail ".length())));
        run("acl add reader consumer --topic pay-operations --group reports");
        List.of("erin", "reader")
                .forEach(user ->
                        node.call(
                                "PUT",
                                "users/" + user,
                                "{'password':'" + SecuredNode.PASSWORD + "'}"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void run(String line) {
        Program command =
                node.run(
                        SecuredNode.ADMIN,
                        "",
                        List.of((line + " --http " + node.httpUrl()).split(" ")));
        assertThat(command.exitCode()).as(command.output()).isZero();
    }

    private static String asErin(String method, String path, String body) {
        var response = node.send("erin", method, path, body);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    @Test
    void aMemberConfiguresUsesAndDeletesAQueueAndAWebhook() {
        String queue = "/topics/pay-jobs/queues/pay-workers";
        String webhook = "/topics/pay-jobs/webhooks/billing";
        String configs = "'configs':{'share.delivery.count.limit':3}";
        asErin("POST", "topics", "{'topic_name':'pay-jobs','partitions_count':1}");
        asErin("PUT", queue, "{" + configs + "}");
        asErin("PUT", webhook, "{'url':'" + node.workerUrl() + "/paid'," + configs + "}");

        asErin("POST", "/topics/pay-jobs/records", "'refund'");

        assertThat(asErin("POST", queue + "/receive?wait=25s", "")).contains("refund");
        await().atMost(Duration.ofSeconds(30))
                .until(() -> node.workerState().endsWith("POST /paid"));
        assertThat(node.call("DELETE", "users/erin?dry_run=true", "").toString())
                .contains("webhook billing of topic pay-jobs");
        asErin("DELETE", webhook, "");
        asErin("DELETE", queue, "");
    }

    @Test
    void kafkaJsRegistersASchema() {
        NodePackages.install();
        assertThat(
                        Program.run(
                                        "node",
                                        NodePackages.DIRECTORY.resolve("register.js").toString(),
                                        node.httpUrl(),
                                        "pay-refunds-value",
                                        "erin",
                                        SecuredNode.PASSWORD)
                                .output()
                                .lines())
                .contains("registered");
    }

    @Test
    @Tag("swarm")
    @Tag("clients")
    void pythonExchangesProtobufWithImports() throws Exception {
        assertThat(
                        CurrentPython.run(
                                        "protobuf_imports.py",
                                        node.httpUrl(),
                                        "pay-operations",
                                        "erin:" + SecuredNode.PASSWORD,
                                        "reader:" + SecuredNode.PASSWORD)
                                .output()
                                .lines())
                .contains("exchanged");
    }
}

package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static io.taffrail.systemtest.mirror.Clients.fails;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.copy.RestoredBatches;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sources with other permissions, credentials and offsets. */
@Tag("system")
class MirrorSourcesTest extends KafkaMigration {

    @Test
    @Tag("swarm")
    @Tag("copies")
    void settingsThatCanNoLongerBeCopiedAreAProblem() throws Exception {
        var denial =
                new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "stale", PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:mirror",
                                "*",
                                AclOperation.DESCRIBE_CONFIGS,
                                AclPermissionType.DENY));
        source.create("stale", 1);
        source.write("stale", 1);
        String topics = "--topics=stale";
        try (var _ =
                new MirrorProcess(
                        directory,
                        sourceConfig,
                        topics,
                        "--exclude=_schemas",
                        "--without-acls",
                        "-b",
                        target.servers)) {
            target.awaitCopyOf(source, "stale");
            source.admin.createAcls(List.of(denial)).all().get();
            await().atMost(TIMEOUT)
                    .during(Duration.ofSeconds(5))
                    .untilAsserted(() ->
                            assertThat(fails(target.mirror("status", topics)))
                                    .contains("The settings of topic stale are not copied"));

            source.admin.deleteAcls(List.of(denial.toFilter())).all().get();
            await().atMost(TIMEOUT).untilAsserted(() -> succeeds(target.mirror("status", topics)));
        } finally {
            source.admin.deleteAcls(List.of(denial.toFilter())).all().get();
        }
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void theClientFileIsEnoughToRequestAnOAuthToken() throws Exception {
        var requests = new AtomicInteger();
        var issuer =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext(
                "/",
                exchange -> {
                    requests.incrementAndGet();
                    exchange.sendResponseHeaders(401, -1);
                    exchange.close();
                });
        issuer.start();
        try {
            Path file =
                    Files.writeString(
                            directory.resolve("oauth.properties"),
                            """
                            bootstrap.servers=%s
                            security.protocol=SASL_PLAINTEXT
                            sasl.mechanism=OAUTHBEARER
                            sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:%d/token
                            sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
                            sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId="mirror" clientSecret="made-up";
                            """
                                    .formatted(source.servers, issuer.getAddress().getPort()));

            Program run =
                    Program.run(
                            SourceTree.LAUNCHER.toString(),
                            "mirror",
                            "run",
                            "--dry-run",
                            "--source-config=" + file,
                            "-b",
                            target.servers);

            assertThat(fails(run)).contains("401").doesNotContain("made-up");
            assertThat(requests).hasPositiveValue();
        } finally {
            issuer.stop(0);
        }
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aStandbyOfTaffrailStartsAtAnyOffsetAndDoesNotReuseSchemaIds() throws Exception {
        long startOffset = 7_000_000_000L;
        try (var primaryNode = startNode("primary", false);
                var standbyNode = startNode("standby", false);
                var primary = new Clients(primaryNode.bootstrapServers());
                var standby = new Clients(standbyNode.bootstrapServers())) {
            createFarTopic(primary, startOffset);
            primary.registerSchema();
            try (var _ =
                    new MirrorProcess(
                            directory, "--source", primary.servers, "-b", standby.servers)) {
                standby.awaitCopyOf(primary, "far");
                standby.awaitCopyOf(primary, "_schemas");
                assertThat(standby.describe("far"))
                        .isEqualTo(primary.describe("far"))
                        .first()
                        .asString()
                        .startsWith("0@" + startOffset);
                assertThat(
                                succeeds(
                                        TaffrailCommand.run(
                                                "schema",
                                                "get",
                                                "payments-value",
                                                "--http",
                                                standbyNode.httpUrl())))
                        .contains("Payment");
                assertThat(succeeds(standby.mirror("promote", "--force")))
                        .contains("promoted 2 topics");
                primary.write("far", 5);
                standby.write("far", 1);
                assertThat(standby.read("far")).hasSize(3);
            }
            Path schema = Files.writeString(directory.resolve("next.avsc"), "\"string\"");
            assertThat(
                            succeeds(
                                    TaffrailCommand.run(
                                            "schema",
                                            "register",
                                            "next-value",
                                            schema.toString(),
                                            "--http",
                                            standbyNode.httpUrl())))
                    .contains("10042");
            assertThat(fails(primary.mirror("run", "--source", standby.servers)))
                    .contains("Both clusters have schemas");
            assertThat(fails(primary.mirror("run", "--source", primary.servers)))
                    .contains("the same cluster");
        }
    }

    private static void createFarTopic(Clients cluster, long startOffset) throws Exception {
        cluster.create("far", 1, "mirror.in.progress", "true");
        try (Connections sockets = connect(cluster)) {
            var router = new Router(sockets, Run.inRealTime(Limits.of(1, 60_000, 0)));
            PartitionRef partition =
                    PartitionRef.allOf(router.metadata().image().topic("far")).getFirst();
            ByteBuffer gaps = ByteBuffer.allocate(1 << 20);
            new RestoredBatches(0, -1, gaps::put).fillTo(startOffset);
            new Logs(router).restore(partition, gaps.flip());
        }
        cluster.purge("far", startOffset);
        succeeds(cluster.mirror("promote", "--force"));
        cluster.write("far", 2);
    }
}

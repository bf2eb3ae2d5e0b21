package io.taffrail.protocol.server;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.client.OwnListener;
import io.taffrail.protocol.security.Authority;
import io.taffrail.protocol.security.NodeSecret;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.security.Passwords;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.RegionRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * One listener with the security settings of a test, and Kafka clients and nodes that connect to
 * it.
 */
abstract class SecuredListener {

    @TempDir static Path directory;

    static Authority authority;
    static Path certificate;

    final NodeSecret secret = NodeSecret.random();
    final Observer observer = new Observer();
    volatile AccessImage users =
            AccessImage.EMPTY
                    .with(
                            "alice",
                            "SCRAM-SHA-256",
                            Passwords.credential("SCRAM-SHA-256", "wonderland"))
                    .with(
                            "alice",
                            "SCRAM-SHA-512",
                            Passwords.credential("SCRAM-SHA-512", "wonderland"));

    AccessRules rules = AccessRules.NONE;
    NodeSecurity security;
    WireServer server;
    RegionRecords records;

    @BeforeAll
    static void sign() {
        authority = new Authority(directory);
        certificate = authority.signed("node", "/CN=node");
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
        security.close();
    }

    void listen(Map<String, String> settings) throws IOException {
        listen(settings, new NodeTrust(secret, null, false));
    }

    void listen(Map<String, String> settings, NodeTrust trust) throws IOException {
        security = new NodeSecurity(settings, trust, Clock.system(), () -> users);
        server =
                WireServer.start(
                        ServerConfig.on("127.0.0.1", 0),
                        OneNode.router(() -> server.port(), () -> records),
                        Clock.system(),
                        observer,
                        () -> rules,
                        security::listener);
    }

    static Map<String, String> encrypted(String protocol) {
        var settings = new HashMap<>(Authority.settings(certificate, authority.certificate()));
        settings.put("listener.security.protocol.map", "KAFKA:" + protocol);
        settings.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
        return settings;
    }

    Admin client(String protocol, String... more) {
        var settings = new HashMap<String, Object>();
        settings.put("bootstrap.servers", "localhost:" + server.port());
        settings.put("security.protocol", protocol);
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", authority.certificate().toString());
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return Admin.create(settings);
    }

    Admin user(String protocol, String mechanism, String name, String password) {
        return client(
                protocol,
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "org.apache.kafka.common.security.%s required username=\"%s\" password=\"%s\";"
                        .formatted(
                                mechanism.equals("PLAIN")
                                        ? "plain.PlainLoginModule"
                                        : "scram.ScramLoginModule",
                                name,
                                password));
    }

    /** The name under which the node knows the client. */
    static String nameOf(Admin admin) throws Exception {
        return admin.describeCluster().clusterId().get(30, TimeUnit.SECONDS);
    }

    static NodeClient node(NodeSecurity security) {
        ClientConfig named = ClientConfig.named("broker-7");
        return new NodeClient(
                named,
                named::clientId,
                security,
                address -> false,
                () -> MetadataImage.EMPTY,
                OwnListener.NONE);
    }

    NodeAddress address() {
        return new NodeAddress("localhost", server.port());
    }

    String nameOf(NodeClient node) throws Exception {
        return node.send(
                        address(),
                        new DescribeClusterRequestData(),
                        DescribeClusterResponseData.class)
                .get(30, TimeUnit.SECONDS)
                .clusterId();
    }

    static final class Observer implements RequestObserver {
        final AtomicInteger connected = new AtomicInteger();
        final AtomicInteger disconnected = new AtomicInteger();
        final AtomicInteger tokens = new AtomicInteger();
        final AtomicInteger rejectedSignIns = new AtomicInteger();

        @Override
        public void onConnected() {
            connected.incrementAndGet();
        }

        @Override
        public void onDisconnected() {
            disconnected.incrementAndGet();
        }

        @Override
        public void onResponded(Api api, long tookNs) {
            if (api.name().equals("SaslAuthenticate")) {
                tokens.incrementAndGet();
            }
        }

        @Override
        public void onRejected() {}

        @Override
        public void onAuthenticationFailed() {
            rejectedSignIns.incrementAndGet();
        }
    }
}

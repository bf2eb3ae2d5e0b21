package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.NodeSecret;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.security.QuorumKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class EncryptedQuorumTest {

    private static final String SIGN =
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=controller -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout key.pem -out crt.pem 2>err && cat key.pem crt.pem > node.pem";

    @TempDir static Path certificates;
    @TempDir Path directory;

    private final List<NodeSecurity> opened = new ArrayList<>();

    @BeforeAll
    static void sign() throws IOException, InterruptedException {
        int code =
                new ProcessBuilder("sh", "-c", SIGN)
                        .directory(certificates.toFile())
                        .start()
                        .waitFor();
        assertThat(code).isZero();
    }

    @AfterEach
    void close() {
        opened.forEach(NodeSecurity::close);
    }

    private QuorumKeys keys(boolean isTransition) {
        return keys(null, isTransition);
    }

    private QuorumKeys keys(NodeSecret secret, boolean isTransition) {
        var security =
                new NodeSecurity(
                        Map.of(
                                "listener.security.protocol.map",
                                "CONTROLLER:SSL",
                                "ssl.keystore.type",
                                "PEM",
                                "ssl.keystore.location",
                                certificates.resolve("node.pem").toString()),
                        new NodeTrust(secret, null, isTransition),
                        Clock.system(),
                        () -> AccessImage.EMPTY);
        opened.add(security);
        return Objects.requireNonNull(security.ofQuorum(List.of("127.0.0.1")));
    }

    @Test
    void controllersCommunicateAfterEachRestartThatEnablesEncryption() throws Exception {
        try (var controllers = new ThreeControllers(directory, 1_000).startAll()) {
            controllers.foundWithABroker();
            for (boolean isTransition : new boolean[] {true, false}) {
                restartAll(controllers, keys(isTransition), "made-" + isTransition);
            }
            controllers.awaitEqualImages();
        }
    }

    @Test
    @Tag("swarm")
    @Tag("failover")
    void controllersCommunicateAfterEachRestartThatDisablesEncryption() throws Exception {
        try (var controllers = new ThreeControllers(directory, 1_000)) {
            controllers.encryptBy(keys(false));
            controllers.startAll().foundWithABroker();
            for (boolean isTransition : new boolean[] {true, false}) {
                restartAll(controllers, isTransition ? keys(true) : null, "made-" + isTransition);
            }
        }
    }

    @Test
    void theSecretIsRequiredWithAndWithoutALog() throws Exception {
        QuorumKeys proving = keys(NodeSecret.random(), false);
        QuorumKeys unproven = keys(false);
        try (var controllers = new ThreeControllers(directory, 1_000)) {
            controllers.encryptBy(proving);
            controllers.startAll().foundWithABroker();
            assertThat(responds(controllers, unproven)).isFalse();

            for (int id = 1; id <= 3; id++) {
                controllers.stop(id);
            }
            controllers.wipe(1);
            controllers.start(1);
            assertThat(responds(controllers, proving)).isTrue();
            assertThat(responds(controllers, unproven)).isFalse();
        }
    }

    @Test
    @Tag("swarm")
    @Tag("failover")
    void controllersCommunicateAfterEachRestartThatRotatesTheSecret() throws Exception {
        NodeSecret old = NodeSecret.random();
        NodeSecret next = NodeSecret.random();
        try (var controllers = new ThreeControllers(directory, 1_000)) {
            controllers.encryptBy(keys(old, false));
            controllers.startAll().foundWithABroker();

            restartAll(controllers, keys(old, true), "begun");
            restartAll(controllers, keys(next, true), "changed");
            restartAll(controllers, keys(next, false), "ended");

            assertThat(responds(controllers, keys(old, false))).isFalse();
        }
    }

    private static void restartAll(ThreeControllers controllers, QuorumKeys keys, String step)
            throws Exception {
        controllers.encryptBy(keys);
        for (int id = 1; id <= 3; id++) {
            controllers.stop(id);
            controllers.start(id);
            controllers.createTopic(step + id);
            controllers.awaitTopicOn(id, step + id);
        }
    }

    private static boolean responds(ThreeControllers controllers, QuorumKeys to)
            throws IOException {
        try (var probe = new PeerProbe(List.of(controllers.peer(1)), to)) {
            return !(probe.probe(1) instanceof PeerProbe.Unavailable);
        }
    }

    @Test
    void aPlaintextControllerGetsNoResponse() throws Exception {
        QuorumKeys keys = keys(false);
        try (var controllers = new ThreeControllers(directory, 1_000)) {
            controllers.encryptBy(keys);
            controllers.startAll();
            List<QuorumConfig.Peer> others = List.of(controllers.peer(1));

            try (var stranger = new PeerProbe(others, null)) {
                assertThat(stranger.probe(1)).isInstanceOf(PeerProbe.Unavailable.class);
            }
            try (var controller = new PeerProbe(others, keys)) {
                assertThat(controller.probe(1)).isInstanceOf(PeerProbe.Established.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"genrsa -traditional 2048", "ecparam -name prime256v1 -genkey"})
    void certificatesForServersOnlyNeedTheNodeSecret(String key, @TempDir Path files)
            throws Exception {
        String issue =
                """
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=authority -keyout ca.key -out ca.pem &&
                openssl %s > own.key &&
                openssl req -x509 -key own.key -CA ca.pem -CAkey ca.key -days 2 -subj /CN=controller -out own.crt \
                  -addext basicConstraints=CA:false -addext extendedKeyUsage=serverAuth -addext subjectAltName=IP:127.0.0.1 &&
                cat ca.pem own.crt own.key > own.pem
                """
                        .formatted(key);
        assertThat(
                        new ProcessBuilder("sh", "-c", issue)
                                .directory(files.toFile())
                                .start()
                                .waitFor())
                .isZero();
        try (var controllers = new ThreeControllers(directory, 1_000)) {
            controllers.encryptBy(serverKeys(files, NodeSecret.random()));
            controllers.startAll().foundWithABroker();
            controllers.createTopic("orders");
            controllers.awaitEqualImages();
            try (var stranger =
                    new PeerProbe(
                            List.of(controllers.peer(1)), serverKeys(files, NodeSecret.random()))) {
                assertThat(stranger.probe(1)).isInstanceOf(PeerProbe.Unavailable.class);
            }
        }
    }

    private QuorumKeys serverKeys(Path files, NodeSecret secret) {
        var security =
                new NodeSecurity(
                        Map.of(
                                "listener.security.protocol.map",
                                "CONTROLLER:SASL_SSL",
                                "ssl.keystore.type",
                                "PEM",
                                "ssl.keystore.location",
                                files.resolve("own.pem").toString(),
                                "ssl.truststore.type",
                                "PEM",
                                "ssl.truststore.location",
                                files.resolve("ca.pem").toString()),
                        new NodeTrust(secret, null, false),
                        Clock.system(),
                        () -> AccessImage.EMPTY);
        opened.add(security);
        return Objects.requireNonNull(security.ofQuorum(List.of("127.0.0.1")));
    }

    @Test
    void plaintextIsDisabledOnceNoPeerUsesIt() throws IOException {
        Path marker = Files.createFile(directory.resolve("changes-over"));
        var changeOver = new QuorumTlsTransition(keys(false), Duration.ofMillis(10));

        changeOver.endWhenQuiet(marker);

        await().until(changeOver::isOver);
        await().until(() -> Files.notExists(marker));
    }
}

package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SilentPeersTest {

    private static final int TIMEOUT_MS = 60_000;

    @Test
    void aFollowerKeepsNoConnectionToAControllerThatVanished(@TempDir Path directory)
            throws Exception {
        try (var three = new ThreeControllers(directory, 1_000).startAll()) {
            three.foundWithABroker();
            int first = three.leaderId();
            int vanished = three.follower();
            int port = three.peer(vanished).port();
            three.kill(vanished);
            PeerPorts.awaitFree(port);

            try (var silent = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
                silent.setSoTimeout(TIMEOUT_MS);
                try (Socket ofFirstLeader = silent.accept()) {
                    three.log(first).resign();
                    await().atMost(Duration.ofSeconds(30)).until(three::hasLeader);

                    ofFirstLeader.setSoTimeout(TIMEOUT_MS);
                    assertThatCode(() -> ofFirstLeader.getInputStream().readAllBytes())
                            .as("the connection is closed")
                            .doesNotThrowAnyException();
                }
            }
            three.createTopic("after");
        }
    }
}

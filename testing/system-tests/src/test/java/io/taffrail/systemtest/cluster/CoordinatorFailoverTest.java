package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The gateway that coordinates a group shuts down or crashes. */
@Tag("system")
@Tag("alone")
@ExtendWith(SharedCluster.class)
class CoordinatorFailoverTest {

    private static final String GROUP = "billing";
    private static final Duration WAIT = Duration.ofSeconds(60);

    private static LocalCluster cluster;

    // Only a node can write to the offsets topic, and without authentication its name identifies
    // it.
    private final NodeClient client = new NodeClient(ClientConfig.named("gateway-1999"));

    @BeforeAll
    static void up(LocalCluster shared) {
        cluster = shared;
    }

    @BeforeEach
    void awaitCoordinator() {
        await().atMost(WAIT).until(() -> find().errorCode() == 0);
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void theGroupIsFoundAtAnotherGatewayAfterACrash() throws Exception {
        int before = find().nodeId();

        cluster.run("kill", gateway(before));

        awaitAnother(before);
        cluster.run("start", gateway(before));
    }

    @Test
    void theGroupIsFoundAndItsPartitionIsWrittenByTheNextCoordinatorMillisecondsAfterAStop()
            throws Exception {
        try (var writer = new ShardWriter(client, cluster, 0)) {
            writer.awaitWritten(50);
            int changes = 0;
            // Whichever gateway owns them, one of the two stops moves them.
            for (String gateway : List.of("gateway-1", "gateway-2")) {
                int before = find().nodeId();
                cluster.run("stop", gateway);
                if (gateway.equals(gateway(before))) {
                    awaitAnother(before);
                    changes++;
                }
                cluster.run("start", gateway);
            }
            assertThat(changes).as("the group had another coordinator").isPositive();
            writer.awaitWritten(50);
            writer.stop();
            System.out.println("owner changes, ms without a write: " + writer.gapsMs());

            assertThat(writer.gapsMs()).isNotEmpty();
            assertThat(writer.gapsMs()).allSatisfy(gap -> assertThat(gap).isLessThan(1_000));
        }
    }

    private static String gateway(int nodeId) {
        return "gateway-" + (nodeId - 999);
    }

    private void awaitAnother(int before) {
        await().atMost(WAIT)
                .untilAsserted(() ->
                        assertThat(find().nodeId())
                                .isNotIn(before, -1)
                                .isGreaterThanOrEqualTo(1000));
    }

    private Coordinator find() throws Exception {
        var request = new FindCoordinatorRequestData().setCoordinatorKeys(List.of(GROUP));
        return client.send(
                        new NodeAddress("127.0.0.1", cluster.brokerPort(1)),
                        LanePurpose.GENERAL.lane(),
                        request,
                        5_000,
                        FindCoordinatorResponseData.class)
                .get(10, TimeUnit.SECONDS)
                .coordinators()
                .getFirst();
    }
}

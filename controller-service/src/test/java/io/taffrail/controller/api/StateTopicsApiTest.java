package io.taffrail.controller.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.metadata.ConfigResource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Internal topics that a client creates, in a cluster whose defaults do not suit them. */
class StateTopicsApiTest {

    @RegisterExtension
    private final LoneController controller =
            new LoneController(
                    Map.of("num.partitions", "7", "offsets.topic.replication.factor", "1"), 60_000);

    @Test
    void theRegistryGetsOnePartitionThreeReplicasAndAMinimumOfTwo() throws Exception {
        try (var one = TestNode.broker(0, controller.port());
                var _ = TestNode.broker(1, controller.port());
                var _ = TestNode.broker(2, controller.port())) {
            var created = one.createTopic("_schemas", -1, -1).topics().find("_schemas");

            assertThat(created.numPartitions()).isEqualTo(1);
            assertThat(created.replicationFactor()).isEqualTo((short) 3);
            await().untilAsserted(() ->
                    assertThat(overrides("_schemas")).containsEntry("min.insync.replicas", "2"));
        }
    }

    @Test
    void aSingleReplicaOfTheTransactionLogGetsNoHigherMinimum() throws Exception {
        try (var one = TestNode.broker(0, controller.port())) {
            one.createTopic("__transaction_state", 2, -1);

            assertThat(overrides("__transaction_state"))
                    .containsKey("cleanup.policy")
                    .doesNotContainKey("min.insync.replicas");
        }
    }

    private Map<String, String> overrides(String topic) {
        return controller.image().configs(ConfigResource.topic(topic));
    }
}

package io.taffrail.controller.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.SessionTimeout;
import io.taffrail.kernel.metadata.ConfigResource;
import java.util.Map;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The settings of a controller's file, as the rest of the cluster sees them. */
class FileSettingsTest {

    private static final int SESSION_MS = 12_345;

    @RegisterExtension
    private final LoneController controller =
            new LoneController(Map.of("min.insync.replicas", "2"), SESSION_MS);

    @Test
    void theActiveControllerRecordsThem() {
        await().until(() -> !controller.image().configs(ConfigResource.CONTROLLERS).isEmpty());
        assertThat(
                        EffectiveConfigs.ofCluster(controller.image())
                                .topicInt("any", "min.insync.replicas"))
                .isEqualTo(2);
        assertThat(SessionTimeout.ms(controller.image())).isEqualTo(SESSION_MS);
    }

    @Test
    void theDefaultReplicationFactorIsAtLeastTheMinimumIsr() throws Exception {
        try (var one = TestNode.broker(0, controller.port())) {
            var request = new CreateTopicsRequestData();
            request.topics()
                    .add(
                            new CreatableTopic()
                                    .setName("orders")
                                    .setNumPartitions(1)
                                    .setReplicationFactor((short) -1));
            var responded =
                    one.ask(request, CreateTopicsResponseData.class).topics().iterator().next();
            assertThat(Errors.forCode(responded.errorCode()))
                    .isEqualTo(Errors.INVALID_REPLICATION_FACTOR);
            assertThat(responded.errorMessage())
                    .isEqualTo(
                            "replication factor 2 exceeds the number of brokers, 1: reduce it, or start more brokers;"
                                    + " the default comes from default.replication.factor and min.insync.replicas");
        }
    }

    @Test
    void aValidatedTopicReportsTheSettingsThatItWouldHave() throws Exception {
        try (var one = TestNode.broker(0, controller.port())) {
            var topic =
                    new CreatableTopic()
                            .setName("orders")
                            .setNumPartitions(1)
                            .setReplicationFactor((short) 1);
            topic.configs()
                    .add(new CreatableTopicConfig().setName("retention.ms").setValue("5000"));
            var request = new CreateTopicsRequestData().setValidateOnly(true);
            request.topics().add(topic);
            var responded =
                    one.ask(request, CreateTopicsResponseData.class).topics().iterator().next();
            assertThat(responded.configs())
                    .filteredOn(config -> config.name().equals("retention.ms"))
                    .extracting(CreatableTopicConfigs::value)
                    .containsExactly("5000");
            assertThat(controller.image().topic("orders")).isNull();
        }
    }
}

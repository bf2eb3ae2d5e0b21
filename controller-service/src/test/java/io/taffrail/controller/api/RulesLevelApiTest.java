package io.taffrail.controller.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.decide.FeatureRules;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Feature levels, as seen over a connection (KIP-584). */
class RulesLevelApiTest {

    private static final byte UPGRADE = 1;
    private static final byte DOWNGRADE = 2;

    @RegisterExtension private final LoneController controller = new LoneController(Map.of());

    @Test
    void everyDowngradeIsRejected() throws Exception {
        try (var one = TestNode.broker(0, controller.port())) {
            for (int level = -1; level < FeatureRules.RULES_LEVEL_MAX; level++) {
                assertThat(finalizeLevel(one, level, DOWNGRADE))
                        .isEqualTo(Errors.INVALID_UPDATE_VERSION);
            }

            assertThat(controller.image().rulesLevel()).isEqualTo(FeatureRules.RULES_LEVEL_MAX);
        }
    }

    @Test
    void anUnsupportedLevelIsRejectedAndBreaksNothing() throws Exception {
        try (var one = TestNode.broker(0, controller.port())) {
            assertThat(finalizeLevel(one, 99, UPGRADE)).isEqualTo(Errors.INVALID_UPDATE_VERSION);
            assertThat(controller.image().featureLevel(FeatureRules.RULES))
                    .isEqualTo(FeatureRules.RULES_LEVEL_MAX);
        }
    }

    @Test
    void aNodeThatPredatesTheLevelIsNotRegistered() throws Exception {
        try (var one = TestNode.broker(0, controller.port())) {
            assertThat(register(one)).isEqualTo(Errors.UNSUPPORTED_VERSION);
            assertThat(controller.image().node(7)).isNull();
        }
    }

    /** Registers like a version that does not declare its supported levels. */
    private static Errors register(TestNode node) throws Exception {
        var request =
                new BrokerRegistrationRequestData()
                        .setBrokerId(7)
                        .setClusterId("")
                        .setIncarnationId(new Uuid(1, 1));
        return Errors.forCode(node.ask(request, BrokerRegistrationResponseData.class).errorCode());
    }

    private static Errors finalizeLevel(TestNode node, int level, byte type) throws Exception {
        var request = new UpdateFeaturesRequestData().setTimeoutMs(10_000);
        request.featureUpdates()
                .add(
                        new FeatureUpdateKey()
                                .setFeature(FeatureRules.RULES)
                                .setMaxVersionLevel((short) level)
                                .setUpgradeType(type));
        return Errors.forCode(node.ask(request, UpdateFeaturesResponseData.class).errorCode());
    }
}

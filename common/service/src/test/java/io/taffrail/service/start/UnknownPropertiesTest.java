package io.taffrail.service.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.service.SecurityProperties;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnknownPropertiesTest {

    record Gateway(int nodeId, List<String> controllers, Map<String, String> brokerProperties) {}

    private final UnknownProperties gateway =
            new UnknownProperties(
                    Map.of(
                            "taffrail.gateway",
                            Gateway.class,
                            "taffrail.security",
                            SecurityProperties.class));

    @ParameterizedTest
    @CsvSource({
        "KAFKA_TAFFRAIL_SECURITY_TRANSITION, TAFFRAIL_SECURITY_TRANSITION",
        "KAFKA_TAFFRAIL_GATEWAY_NODE___ID, TAFFRAIL_GATEWAY_NODEID",
        "TAFFRAIL_GATEWAY_NODEIT, TAFFRAIL_GATEWAY_NODEID",
        "TAFFRAIL_SECURTY_TRANSITION, TAFFRAIL_SECURITY_TRANSITION",
        "TAFFRAIL_BROKER_CONTROLLERS, TAFFRAIL_GATEWAY_CONTROLLERS",
        "TAFFRAIL_NODE_ID, TAFFRAIL_GATEWAY_NODEID",
        "TAFFRAIL_NUM_PARTITIONS, KAFKA_NUM_PARTITIONS",
        "TAFFRAIL_GATEWAY_COLOUR, docs/reference/settings.md"
    })
    void anUnusedVariableIsReportedWithTheRightName(String given, String right) {
        assertThat(gateway.warnings(Map.of(), Set.of(given)))
                .singleElement()
                .asString()
                .startsWith(given + " ")
                .contains("no effect", " " + right);
    }

    @ParameterizedTest
    @CsvSource({
        "taffrail.gateway.node.id, taffrail.gateway.node-id",
        "taffrail.broker.controllers, taffrail.gateway.controllers",
        "taffrail.securty.transition, taffrail.security.transition",
        "taffrail.gateway.num-partitions, num.partitions",
        "num.partitions, KAFKA_NUM_PARTITIONS"
    })
    void anUnusedPropertyIsReportedWithTheRightName(String given, String right) {
        assertThat(gateway.warnings(Map.of(given, "here"), Set.of()))
                .singleElement()
                .asString()
                .startsWith("here: " + given + " ")
                .contains("no effect", " " + right);
    }

    @Test
    void usedSettingsAndThoseOfOtherProgramsAreNotReported() {
        assertThat(
                        gateway.warnings(
                                Map.of(
                                        "taffrail.gateway.broker-properties[num.partitions]",
                                        "file",
                                        "taffrail.broker.node-id",
                                        "file",
                                        "taffrail.broker.port",
                                        "file",
                                        "server.port",
                                        "option"),
                                Set.of(
                                        "TAFFRAIL_GATEWAY_NODE_ID",
                                        "TAFFRAIL_GATEWAY_CONTROLLERS_0",
                                        "TAFFRAIL_HEAP",
                                        "TAFFRAIL_BROKERS",
                                        "TAFFRAIL_RACK_FILE",
                                        "KAFKA_HOME",
                                        "PATH")))
                .isEmpty();
    }
}

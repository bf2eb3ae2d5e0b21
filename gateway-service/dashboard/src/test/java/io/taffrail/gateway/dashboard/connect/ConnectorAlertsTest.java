package io.taffrail.gateway.dashboard.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.alerts.Observation;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ConnectorAlertsTest {

    private static Observation observe(String state, OptionalLong letters) {
        ConnectorView sink =
                ConnectorView.of(
                        "sink",
                        JsonMapper.shared()
                                .readTree(
"""
{"status":{"tasks":[{"state":"%s","trace":"RecordMismatch: Offset 7 of orders-0, field total: 12.5 does not fit"}]},
 "info":{"config":{"transforms.row.type":"io.taffrail.connect.TableRow","transforms.row.columns":"{\\"total\\":\\"long\\"}","errors.deadletterqueue.topic.name":"letters"}}}
"""
                                                .formatted(state)));
        return ConnectorAlerts.of(
                List.of(new ConnectClusters.ConnectCluster(0, "worker", null, 1, List.of(sink))),
                _ -> letters);
    }

    @Test
    void aFailureNamesTheOffsetAndTheFieldButNotTheValue() {
        assertThat(observe("FAILED", OptionalLong.of(0)).present())
                .singleElement()
                .asString()
                .contains("Offset 7 of orders-0, field total")
                .doesNotContain("12.5");
    }

    @Test
    void deadLettersAreAProblemUntilTheyAreKnownToBeGone() {
        Alert letters = observe("RUNNING", OptionalLong.of(2)).present().getFirst();

        assertThat(letters.type()).isEqualTo("connector_dead_letters");
        assertThat(observe("RUNNING", OptionalLong.empty()).isMeasured()).rejects(letters);
        assertThat(observe("RUNNING", OptionalLong.of(0)).isMeasured()).accepts(letters);
        assertThat(observe("RUNNING", OptionalLong.of(0)).present()).isEmpty();
    }
}

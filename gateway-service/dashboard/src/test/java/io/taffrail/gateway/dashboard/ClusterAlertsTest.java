package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.alerts.Alert;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterAlertsTest {

    private static Alert alert(String id, String type, String broker) {
        return new Alert(id, type, Alert.WARNING, broker, "summary", "effect", "advice");
    }

    @Test
    void aWorseProblemHidesOnlyThoseOfItsOwnBroker() {
        var present =
                List.of(
                        alert("refused/1", "writes_refused", "1"),
                        alert("down/2", "broker_down", "2"));
        var open =
                List.of(
                        alert("disk/1/a", "disk_almost_full", "1"),
                        alert("disk/3/a", "disk_almost_full", "3"),
                        alert("behind/1", "replicas_behind", "1"),
                        alert("behind/2", "replicas_behind", "2"));

        assertThat(
                        open.stream()
                                .filter(each -> ClusterAlerts.isHidden(each, present))
                                .map(Alert::id))
                .containsExactly("disk/1/a", "behind/2");
    }
}

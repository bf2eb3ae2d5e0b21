package io.taffrail.gateway.dashboard.connect;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.dashboard.connect.ConnectClusters.ConnectCluster;
import java.util.ArrayList;
import java.util.List;

/** Failed connectors and unreachable Connect clusters, as alerts. Deterministic, without I/O. */
public final class ConnectorAlerts {

    private static final String FAILED = "FAILED";

    private ConnectorAlerts() {}

    public static Observation of(List<ConnectCluster> clusters) {
        List<Alert> present = new ArrayList<>();
        List<String> unreachable = new ArrayList<>();
        for (ConnectCluster cluster : clusters) {
            String prefix = "connector/" + cluster.id() + "/";
            if (cluster.problem() != null) {
                unreachable.add(prefix);
                present.add(
                        new Alert(
                                "connect/" + cluster.id(),
                                "connect_unreachable",
                                Alert.WARNING,
                                cluster.address(),
                                "Kafka Connect at " + cluster.address() + " cannot be checked",
                                "The state of its connectors is unknown.",
                                "The dashboard's Connectors page shows the error."));
            }
            for (ConnectorView connector : cluster.connectors()) {
                if (connector.state().equals(FAILED)
                        || connector.tasks().stream()
                                .anyMatch(task -> task.state().equals(FAILED))) {
                    present.add(
                            new Alert(
                                    prefix + connector.name(),
                                    "connector_failed",
                                    Alert.WARNING,
                                    connector.name(),
                                    "Connector "
                                            + connector.name()
                                            + " or one of its tasks has failed",
                                    "A failed task copies no records.",
                                    "The dashboard's Connectors page shows the cause, and can restart it."));
                }
            }
        }
        return new Observation(
                present, alert -> unreachable.stream().noneMatch(alert.id()::startsWith));
    }
}

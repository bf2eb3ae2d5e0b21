package io.taffrail.gateway.dashboard.connect;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.dashboard.connect.ConnectClusters.ConnectCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Failed connectors, their dead letters and unreachable Connect clusters, as alerts. Deterministic,
 * without I/O.
 */
public final class ConnectorAlerts {

    private static final String FAILED = "FAILED";

    /**
     * The offset and the field, without the value, which readers of alerts may not be allowed to
     * see.
     */
    private static final Pattern MISMATCH =
            Pattern.compile("RecordMismatch: (Offset \\d+ of [^:\\n]{1,400})");

    private ConnectorAlerts() {}

    /**
     * @param deadLetters the number of records in a topic, or empty if it is unknown
     */
    public static Observation of(
            List<ConnectCluster> clusters, Function<String, OptionalLong> deadLetters) {
        List<Alert> present = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (ConnectCluster cluster : clusters) {
            String prefix = "connector/" + cluster.id() + "/";
            if (cluster.problem() != null) {
                unknown.add(prefix);
                present.add(unreachable(cluster));
            }
            for (ConnectorView connector : cluster.connectors()) {
                if (connector.state().equals(FAILED)
                        || connector.tasks().stream()
                                .anyMatch(task -> task.state().equals(FAILED))) {
                    present.add(failed(prefix + connector.name(), connector));
                }
                String topic = connector.deadLetterTopic();
                if (!topic.isEmpty()) {
                    String id = prefix + connector.name() + "/dead-letters";
                    OptionalLong count = deadLetters.apply(topic);
                    if (count.isEmpty()) {
                        unknown.add(id);
                    } else if (count.getAsLong() > 0) {
                        present.add(deadLetters(id, connector, count.getAsLong()));
                    }
                }
            }
        }
        return new Observation(
                present, alert -> unknown.stream().noneMatch(alert.id()::startsWith));
    }

    private static Alert unreachable(ConnectCluster cluster) {
        return new Alert(
                "connect/" + cluster.id(),
                "connect_unreachable",
                Alert.WARNING,
                cluster.address(),
                "Kafka Connect at " + cluster.address() + " cannot be checked",
                "The state of its connectors is unknown.",
                "The dashboard's Connectors page shows the error.");
    }

    private static Alert failed(String id, ConnectorView connector) {
        String record =
                connector.tasks().stream()
                        .flatMap(task -> MISMATCH.matcher(String.valueOf(task.trace())).results())
                        .findFirst()
                        .map(found -> " A record does not fit its table: " + found.group(1) + ".")
                        .orElse("");
        return new Alert(
                id,
                "connector_failed",
                Alert.WARNING,
                connector.name(),
                "Connector " + connector.name() + " or one of its tasks has failed",
                "A failed task copies no records." + record,
                "The dashboard's Connectors page shows the cause, and can restart it.");
    }

    private static Alert deadLetters(String id, ConnectorView connector, long count) {
        return new Alert(
                id,
                "connector_dead_letters",
                Alert.WARNING,
                connector.name(),
                "Connector " + connector.name() + " has dead letters",
                "Records that are missing from its table: " + count + ".",
                "Their headers in the topic "
                        + connector.deadLetterTopic()
                        + " name the offset and the field. Produce corrected records, and then purge that topic.");
    }
}

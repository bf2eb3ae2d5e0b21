package io.taffrail.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.command.CommandFailure;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LocalClusterLayoutTest {

    private static final Path DIRECTORY = Path.of("cluster");

    @Test
    void eachNodeHasItsOwnPorts() {
        assertThat(new LocalClusterLayout(3, 4, 2, 9092, 8080, 19090).nodes(DIRECTORY))
                .flatExtracting(LocalClusterLayout.Node::ports)
                .doesNotHaveDuplicates();
    }

    @Test
    void threeBrokersAcknowledgeWithTwoReplicas() {
        assertThat(new LocalClusterLayout(3, 3, 2, 9092, 8080, 19090).nodes(DIRECTORY))
                .allSatisfy(node ->
                        assertThat(node.settings().entrySet())
                                .anyMatch(setting ->
                                        setting.getKey().endsWith("[min.insync.replicas]")
                                                && setting.getValue().equals("2")));
    }

    @Test
    void aPortConflictNamesBothNodes() {
        // The Kafka ports run from 24592 in steps of two, up to the second gateway's.
        assertThatThrownBy(() ->
                        new LocalClusterLayout(3, 4, 2, 24_592, 24_580, 24_600).nodes(DIRECTORY))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(
                        "Port 24602 would be assigned to both controller-2 and gateway-2")
                .hasMessageContaining("--port-base");
    }

    @Test
    void nodesDisableC2WhenTheyOutnumberTheCpus() {
        var layout = new LocalClusterLayout(3, 3, 2, 9092, 8080, 19090);

        assertThat(layout.javaOptions(2)).isEqualTo("-XX:TieredStopAtLevel=1");
        assertThat(layout.javaOptions(8)).isEmpty();
    }
}

package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "Nodes are started with setsid")
@Tag("system")
class NodeTest {

    @TempDir private Path home;

    @Test
    void anExitIsReportedOnceEvenIfAFaultKillsTheNodeAfterwards() throws Exception {
        Node node = start("exit 1");
        FaultCluster.await("the exit", node::isMissing);
        node.signal("KILL");

        assertThat(node.takeUnrequestedExit()).isTrue();
        assertThat(node.takeUnrequestedExit()).isFalse();
    }

    @Test
    void aKilledNodeHasNotExitedByItself() throws Exception {
        Node node = start("touch data; exec sleep 100");
        FaultCluster.await("the start", () -> Files.exists(node.data()));
        node.signal("KILL");
        FaultCluster.await("the exit", () -> node.handle().isEmpty());

        assertThat(node.takeUnrequestedExit()).isFalse();
    }

    private Node start(String script) throws IOException {
        Path launcher = Files.writeString(home.resolve("taffrail"), "#!/bin/sh\n" + script + "\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        var node = new Node(home, Files.createDirectory(home.resolve("broker-1")));
        node.start();
        return node;
    }
}

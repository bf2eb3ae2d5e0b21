package io.taffrail.systemtest.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.FullMemory;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that runs out of memory or loses an essential thread exits within seconds. */
@Tag("system")
class EndOfProcessTest {

    @TempDir Path directory;
    private NodeProcess node;

    @BeforeEach
    void make() {
        node = new NodeProcess(directory);
    }

    @AfterEach
    void end() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Acceptor", "partitions-0"})
    @Tag("swarm")
    @Tag("storage")
    void theLossOfAThreadStopsTheNodeAndReportsTheThread(String thread) throws Exception {
        endsTheNode(thread);
    }

    /** Each case starts a node, which is slow. */
    @Tag("swarm")
    @Tag("storage")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Poller",
                "kafka-io",
                "broker-1-io",
                "broker-link",
                "sync-",
                "coordinators"
            })
    void theLossOfAnyOtherEssentialThreadStopsTheNode(String thread) throws Exception {
        endsTheNode(thread);
    }

    private void endsTheNode(String thread) throws Exception {
        int debugger = FreePorts.next();
        node.startAs(EndedThreads.class, List.of(EndedThreads.option(debugger)));
        EndedThreads.endThread(debugger, thread);
        wakeThreadsThatWaitForClients();

        assertThat(node.awaitExit()).isEqualTo(70);
        assertThat(node.output())
                .containsPattern("this node is shutting down: its essential thread .*" + thread);
    }

    @Test
    void exhaustedDirectMemoryStopsTheNodeWithARemedy() throws Exception {
        node.start();
        FullMemory.ofBuffers(node.pid(), directory);

        assertThat(node.awaitExit()).isEqualTo(3);
        assertThat(node.output()).contains("direct memory", "TAFFRAIL_DIRECT_MEMORY");
    }

    private void wakeThreadsThatWaitForClients() {
        Program.shell("curl -s -m 1 " + node.httpUrl() + "/healthz");
        Program.shell("curl -s -m 1 " + node.bootstrapServers());
    }
}

package io.taffrail.controller.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.controller.ControllerConfig;
import io.taffrail.controller.ControllerNode;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.controller.quorum.LocalMetadataLog;
import io.taffrail.controller.quorum.QuorumConfig;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An in-memory log keeps a low level, as the controllers of 0.5.0 do. */
class UnsupportedLevelTest {

    private static final short LOWEST = RulesLevels.SUPPORTED.min();

    @Test
    void aNodeSeesNoMetadataUntilTheLevelIsRaised() throws Exception {
        var log = new LocalMetadataLog(Clock.system(), 1);
        var loop = new ThreadLoop("controller", 1_000, Clock.system(), Throwable::printStackTrace);
        // The controller would create the cluster on its loop.
        var isCreated = new CompletableFuture<Void>();
        loop.execute(isCreated::join);
        try (var controller = controller(log, loop)) {
            controller.start();
            log.propose(new CreateCluster((short) (LOWEST - 1)), "Controller").join();
            isCreated.complete(null);
            try (var node = new TestNode(0, new UUID(7, 0), controller.port())) {
                long created = log.image().appliedIndex();
                var discovered = node.link.discover();

                // Each request for the metadata adds an entry.
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> log.image().appliedIndex() > created + 2);
                assertThat(discovered).isNotDone();
                assertThat(node.link.image().clusterId()).isEmpty();

                log.propose(new UpdateFeature(RulesLevels.FEATURE, LOWEST, false), "User:admin")
                        .join();
                assertThat(discovered.get(30, TimeUnit.SECONDS)).isEqualTo(log.image().clusterId());
            }
        }
    }

    private static ControllerNode controller(LocalMetadataLog log, ThreadLoop loop) {
        return new ControllerNode(
                new ControllerConfig(
                        QuorumConfig.alone(1, Path.of("unused")),
                        "127.0.0.1",
                        0,
                        30_000,
                        true,
                        1_000,
                        Map.of()),
                log,
                loop,
                Clock.system(),
                List.of(),
                new NodeSecurity(
                        Map.of(), NodeTrust.NONE, Clock.system(), () -> AccessImage.EMPTY));
    }
}

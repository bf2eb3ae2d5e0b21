package io.taffrail.controller.api;

import static org.awaitility.Awaitility.await;

import io.taffrail.controller.ControllerConfig;
import io.taffrail.controller.ControllerNode;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.quorum.LocalMetadataLog;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.controller.quorum.QuorumConfig;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that reaches a controller other than the active one, although nothing was restored. */
@Tag("slow")
class ChangingControllersTest {

    private final LocalMetadataLog log = new LocalMetadataLog(Clock.system(), 1);
    private final List<AutoCloseable> open = new ArrayList<>();
    private final AtomicInteger requestsToOther = new AtomicInteger();
    private ControllerNode active;
    private HeldRelay name;
    private TestNode node;

    @BeforeEach
    void start() throws Exception {
        active = controller(log);
        soon().until(() -> active.ready().isDone());
        name = new HeldRelay(active.port());
        node = new TestNode(0, new UUID(7, 0), name.port());
        open.addAll(List.of(name, node));
        node.link.discover().get();
        node.link.register(List.of(new UUID(8, 0)));
        soon().until(node.link::isServing);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    @Test
    void aDeposedLeaderThatLacksTheLatestChangesDoesNotStopTheNode() throws Exception {
        MetadataImage beforeTheElection = log.image();
        node.createTopic("orders", 1, 1);
        soon().until(() -> node.link.image().topic("orders") != null);

        visit(other(() -> beforeTheElection, true));

        soon().until(node.link::isServing);
    }

    @Test
    void aConnectionToAFollowerIsReplacedWhenTheNameLeadsToTheLeaderAgain() throws Exception {
        visit(other(log::image, false));

        soon().until(node.link::isServing);
    }

    @Test
    void aControllerWithALowerIndexAndTheSameChangesDoesNotStopTheNode() throws Exception {
        // The node adopts the index of the entry that confirms the leader.
        long registered = log.image().appliedIndex();
        name.dropConnections();
        soon().until(() -> node.link.image().appliedIndex() > registered && node.link.isServing());

        visit(other(() -> log.image().atIndex(1), true, new CommandReply.Accepted()));

        soon().until(node.link::isServing);
    }

    /** Makes the node connect to the other controller, and then corrects the name. */
    private void visit(ControllerNode other) throws IOException {
        // A follower makes the node register again. It could otherwise move between two requests.
        connectTo(other(log::image, false));
        connectTo(other);
        name.leadTo(active.port());
    }

    private void connectTo(ControllerNode other) throws IOException {
        name.leadTo(other.port());
        name.dropConnections();
        requestsToOther.set(0);
        int before = name.accepted();
        soon().until(() ->
                name.accepted() > before && requestsToOther.get() > 12 && !node.link.isServing());
    }

    private ControllerNode other(Supplier<MetadataImage> image, boolean leads) throws IOException {
        return other(image, leads, Rejected.because(ErrorCode.NOT_CONTROLLER, "deposed"));
    }

    private ControllerNode other(Supplier<MetadataImage> image, boolean leads, CommandReply reply)
            throws IOException {
        return controller(
                (MetadataLog)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {MetadataLog.class},
                                (_, method, _) ->
                                        switch (method.getName()) {
                                            case "image" -> image.get();
                                            case "isLeader" ->
                                                    requestsToOther.incrementAndGet() > 0 && leads;
                                            case "propose" ->
                                                    CompletableFuture.completedFuture(reply);
                                            case "quorum" -> log.quorum();
                                            default -> null;
                                        }));
    }

    private ControllerNode controller(MetadataLog of) throws IOException {
        var controller =
                new ControllerNode(
                        new ControllerConfig(
                                QuorumConfig.alone(1, Path.of("unused")),
                                "127.0.0.1",
                                0,
                                30_000,
                                true,
                                1_000,
                                Map.of()),
                        of,
                        new ThreadLoop(
                                "controller", 1_000, Clock.system(), Throwable::printStackTrace),
                        Clock.system(),
                        List.of(),
                        new NodeSecurity(
                                Map.of(), NodeTrust.NONE, Clock.system(), () -> AccessImage.EMPTY));
        open.add(controller);
        controller.start();
        return controller;
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(30));
    }
}

package io.taffrail.controller;

import io.taffrail.controller.api.ControllerHandlers;
import io.taffrail.controller.balance.BalanceWatch;
import io.taffrail.controller.balance.RebalanceWatch;
import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.liveness.NodeWatch;
import io.taffrail.controller.liveness.OutageLog;
import io.taffrail.controller.quorum.EntryFeed;
import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.config.NodeAccess;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.SettingsWarnings;
import io.taffrail.protocol.access.ApiAuthorizer;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
import io.taffrail.protocol.server.EnvelopeHandler;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.WireServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A controller, assembled from its parts: the metadata log, the node liveness monitor and the
 * request handlers. Its loop owns the monitor; the log's own thread owns the image.
 */
public final class ControllerNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);

    private final ControllerConfig config;
    private final MetadataLog log;
    private final Loop loop;
    private final Clock clock;
    private final NodeWatch watch;
    private final NodeAccess access;
    private final List<ApiHandler> handlers;
    private final NodeSecurity security;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private @Nullable WireServer server;

    /**
     * @param log not yet started
     * @param loop used only by this controller
     * @param additionalHandlers handlers in addition to the standard ones
     * @param security what its listener requires of clients
     */
    public ControllerNode(
            ControllerConfig config,
            MetadataLog log,
            Loop loop,
            Clock clock,
            List<ApiHandler> additionalHandlers,
            NodeSecurity security) {
        this.config = config;
        this.log = log;
        this.loop = loop;
        this.clock = clock;
        var feed = new EntryFeed(config.followedEventsMax());
        this.watch =
                new NodeWatch(
                        log, loop, clock, config.sessionTimeoutMs(), config.fencesOnDisconnect());
        this.access = new NodeAccess(config.brokerDefaults());
        log.listen(feed);
        log.listen(new AccessUpdater());
        log.listen(watch);
        log.listen(new OutageLog());
        log.listen(new BalanceWatch(log, loop, config.brokerDefaults()));
        log.listen(new RebalanceWatch(log, loop));
        log.listen(new ClusterBootstrap());
        log.listen(new FileSettings(log, loop, config));
        log.listen(new StateTopicWatch(log, loop));
        List<ApiHandler> all =
                new ArrayList<>(
                        ControllerHandlers.of(
                                log, feed, watch, loop, clock, config.brokerDefaults()));
        all.addAll(additionalHandlers);
        this.handlers = List.copyOf(all);
        this.security = security;
    }

    /**
     * Recovers the log, joins the quorum, and listens unless another service of the process does.
     */
    public void start() throws IOException {
        SettingsWarnings.of(config.brokerDefaults()).forEach(LOG::warn);
        log.start();
        new ExpiredKeys(log, loop, clock).start();
        if (config.port() != ControllerConfig.NO_LISTENER) {
            var router = new ApiRouter().add(ApiAuthorizer.wrap(handlers, log::image));
            router.add(ApiAuthorizer.wrap(List.of(new EnvelopeHandler(router)), log::image));
            router.add(
                    List.of(new ApiVersionsHandler(router, config.quorum().nodeId(), log::image)));
            server =
                    WireServer.start(
                            ServerConfig.on(config.host(), config.port()),
                            router,
                            clock,
                            RequestObserver.NONE,
                            access,
                            name -> security.ofController());
            LOG.info("controller listening on {}:{}", config.host(), port());
        }
    }

    /**
     * Completes when the cluster has an id, which the first leader assigns, whichever controller
     * that is.
     */
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /** The controller's handlers, for a listener that it shares with other services. */
    public List<ApiHandler> handlers() {
        return handlers;
    }

    public MetadataImage image() {
        return log.image();
    }

    public boolean isLeader() {
        return log.isLeader();
    }

    /** The port that it listens on, or {@link ControllerConfig#NO_LISTENER}. */
    public int port() {
        WireServer listening = server;
        return listening == null ? ControllerConfig.NO_LISTENER : listening.port();
    }

    /** Transfers leadership before it stops, so that clients see no interruption. */
    @Override
    public void close() throws IOException {
        watch.retire();
        log.resign();
        if (server != null) {
            server.close();
        }
        log.close();
        loop.close();
    }

    /** Keeps this node's access rules in sync with the metadata. */
    private final class AccessUpdater implements MetadataLog.Listener {

        @Override
        public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
            access.follow(after);
        }

        @Override
        public void onSnapshot(MetadataImage image) {
            access.follow(image);
        }

        @Override
        public void onLeadership(boolean isLeader) {}
    }

    /** Assigns a new cluster its id as soon as there is a leader. */
    private final class ClusterBootstrap implements MetadataLog.Listener {

        @Override
        public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
            check(after);
        }

        @Override
        public void onSnapshot(MetadataImage image) {
            check(image);
        }

        @Override
        public void onLeadership(boolean isLeader) {
            if (isLeader && log.image().clusterId().isEmpty()) {
                loop.execute(this::createCluster);
            }
        }

        private void createCluster() {
            log.propose(new CreateCluster(), "Controller").thenAccept(this::onCreated);
        }

        private void onCreated(CommandReply reply) {
            if (reply instanceof Rejected rejected) {
                LOG.warn("the cluster has no id yet: {}", rejected.rejected().message());
            }
        }

        private void check(MetadataImage image) {
            if (!image.clusterId().isEmpty() && !ready.isDone()) {
                ready.complete(null);
            }
        }
    }
}

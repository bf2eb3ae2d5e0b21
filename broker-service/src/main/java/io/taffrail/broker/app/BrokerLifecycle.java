package io.taffrail.broker.app;

import io.taffrail.broker.BrokerConfig;
import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.MachineEnvironment;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.objectstore.StoreLocation;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.security.ServedCertificates;
import io.taffrail.protocol.server.SharedListener;
import io.taffrail.service.start.ServiceStart;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the broker with the application and stops it before its dependencies. If the broker cannot
 * start, the process exits with the reason, so that a supervisor restarts it instead of leaving a
 * process that only appears alive.
 */
public final class BrokerLifecycle implements SmartLifecycle {

    /** After the controller, before the gateway. */
    private static final int PHASE = 200;

    private final Supplier<BrokerConfig> config;
    private final StorageProperties storage;
    private final BrokerMetrics metrics;
    private final SharedListener listener;
    private final NodeTrust trust;
    private final ServedCertificates served;
    private @Nullable NodeSecurity security;
    private volatile @Nullable BrokerNode node;

    BrokerLifecycle(
            Supplier<BrokerConfig> config,
            StorageProperties storage,
            BrokerMetrics metrics,
            SharedListener listener,
            NodeTrust trust,
            ServedCertificates served) {
        this.served = served;
        this.config = config;
        this.storage = storage;
        this.metrics = metrics;
        this.listener = listener;
        this.trust = trust;
    }

    @Override
    public void start() {
        BrokerConfig resolved = config.get();
        StoreLocation store = storage.location(System.getenv());
        var opened =
                new NodeSecurity(resolved.properties(), trust, Clock.system(), this::image, served);
        security = opened;
        var started =
                new BrokerNode(
                        resolved,
                        new MachineEnvironment(
                                resolved, metrics.requests(), opened, listener, store),
                        metrics.requests(),
                        metrics,
                        listener,
                        opened);
        node = started;
        metrics.observe(started, resolved.nodeId());
        started.start();
        started.ready()
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        ServiceStart.exit(failure);
                    }
                });
    }

    private MetadataImage image() {
        BrokerNode running = node;
        return running == null ? MetadataImage.EMPTY : running.image();
    }

    @Override
    public void stop() {
        BrokerNode running = node;
        if (running != null) {
            running.close();
            node = null;
        }
        if (security != null) {
            security.close();
        }
    }

    @Override
    public boolean isRunning() {
        return node != null;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    /** The broker, or null if it is not running. */
    public @Nullable BrokerNode node() {
        return node;
    }
}

package io.taffrail.connect;

import io.taffrail.connect.check.CheckResource;
import io.taffrail.connect.worker.Restarts;
import io.taffrail.connect.worker.RunningWorker;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;

/** Adds the check of pipelines to a worker's API, and restarts failed pipelines. */
public final class TaffrailExtension implements ConnectRestExtension {

    static final String VERSION =
            Objects.requireNonNullElse(
                    TaffrailExtension.class.getPackage().getImplementationVersion(), "unknown");

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("taffrail-restarts").daemon().factory());

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void register(ConnectRestExtensionContext context) {
        RunningWorker worker = RunningWorker.attach(context.clusterState());
        context.configurable().register(new CheckResource(worker));
        var _ =
                timer.scheduleWithFixedDelay(
                        new Restarts(worker), Restarts.ROUND_S, Restarts.ROUND_S, TimeUnit.SECONDS);
    }

    @Override
    public String version() {
        return VERSION;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}

package io.taffrail.standalone;

import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.app.BrokerLifecycle;
import io.taffrail.controller.app.JoinedControllers;
import io.taffrail.gateway.app.GatewayLifecycle;
import io.taffrail.service.settings.Service;
import io.taffrail.service.settings.StartSettings;
import io.taffrail.service.start.ExposureCheck;
import io.taffrail.service.start.ServiceStart;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.web.server.Ssl;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** A running node with a controller, a broker and a gateway. */
public final class Standalone implements AutoCloseable {

    private static final Duration READY_WITHIN = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger(Standalone.class);

    private final ConfigurableApplicationContext context;
    private final StandaloneLayout places;
    private final BrokerNode broker;

    private Standalone(ConfigurableApplicationContext context) {
        this.context = context;
        this.places = StandaloneLayout.resolve(context.getEnvironment());
        BrokerNode started = context.getBean(BrokerLifecycle.class).node();
        if (started == null) {
            throw new IllegalStateException("the broker has already stopped");
        }
        this.broker = started;
    }

    /** Starts a node and waits until it is ready. */
    public static Standalone start(UpOptions options) throws Exception {
        return start(application(), options.asArguments());
    }

    /** Starts a node from a command line. Several such nodes can run in one process. */
    static Standalone start(UpCommand command) throws Exception {
        var membership = new Membership(command, Map.of());
        StartSettings settings = membership.settings();
        String[] arguments = settings.asArguments().toArray(String[]::new);
        SpringApplication application = application(command);
        ServiceStart.applySettings(application, settings);
        Standalone node = start(application, arguments);
        membership.follow(node.context.getBean(JoinedControllers.class));
        settings.warnings().forEach(LOG::warn);
        return node;
    }

    private static Standalone start(SpringApplication application, String[] arguments)
            throws Exception {
        var node = new Standalone(application.run(arguments));
        try {
            return whenReady(node);
        } catch (Exception e) {
            node.close();
            throw e;
        }
    }

    private static SpringApplication application() {
        var application = new SpringApplication(StandaloneApplication.class);
        application.setLogStartupInfo(false);
        return application;
    }

    private static SpringApplication application(UpCommand command) {
        SpringApplication application = application();
        application.setDefaultProperties(UpOptions.DEFAULT.asDefaults());
        application.addInitializers(context -> {
            StandaloneLayout layout = StandaloneLayout.resolve(context.getEnvironment());
            UpChecks.require(layout, command);
            ExposureCheck.require(Service.ALL, context.getEnvironment());
        });
        return application;
    }

    private static Standalone whenReady(Standalone node) throws Exception {
        node.broker.ready().get(READY_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        // Otherwise the first HTTP request could arrive before the gateway has the cluster
        // metadata.
        node.context
                .getBean(GatewayLifecycle.class)
                .ready()
                .get(READY_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        return node;
    }

    public int httpPort() {
        return Integer.parseInt(context.getEnvironment().getRequiredProperty("local.server.port"));
    }

    public int kafkaPort() {
        return broker.port();
    }

    public String httpUrl() {
        return scheme() + "://" + places.httpAddress(httpPort());
    }

    /** For clients on this machine or in this container. */
    String localHttpUrl() {
        return scheme() + "://" + places.localHttpAddress(httpPort());
    }

    List<Path> dataDirectories() {
        return places.data();
    }

    private String scheme() {
        Ssl encryption =
                Binder.get(context.getEnvironment()).bind("server.ssl", Ssl.class).orElse(null);
        return Ssl.isEnabled(encryption) ? "https" : "http";
    }

    public String bootstrapServers() {
        return places.kafkaAddress(kafkaPort());
    }

    @Override
    public void close() {
        context.close();
    }

    private static Standalone startOrEnd(UpCommand command, SpringApplication application) {
        var membership = new Membership(command, System.getenv());
        ConfigurableApplicationContext running =
                ServiceStart.run(application, membership::settings, List.of());
        try {
            var node = new Standalone(running);
            membership.follow(running.getBean(JoinedControllers.class));
            if (membership.hasPeers()) {
                node.broker.ready().get();
            }
            return whenReady(node);
        } catch (Exception e) {
            throw ServiceStart.exit(e);
        }
    }

    /** Readiness probes fail until the file is applied. */
    private static Standalone startAndApply(UpCommand command, StartupSetup setup) {
        var isApplied = new AtomicBoolean();
        HealthIndicator health =
                () -> (isApplied.get() ? Health.up() : Health.outOfService()).build();
        SpringApplication application = application(command);
        application.addInitializers(context -> {
            context.getBeanFactory().registerSingleton("setupHealthIndicator", health);
            String checks =
                    context.getEnvironment().getProperty(UpOptions.READINESS_CHECKS) + ",setup";
            context.getEnvironment()
                    .getPropertySources()
                    .addFirst(
                            new MapPropertySource(
                                    "setup", Map.of(UpOptions.READINESS_CHECKS, checks)));
        });
        Standalone node = startOrEnd(command, application);
        try {
            isApplied.set(setup.apply(node));
        } catch (IOException | InterruptedException e) {
            throw ServiceStart.exit(e);
        }
        if (!isApplied.get()) {
            System.err.println(
                    "taffrail: cannot start: "
                            + setup
                            + " was not applied: fix the error above, or start without the file");
            // Unlike a failed start, this one has logs to close.
            System.exit(1);
        }
        return node;
    }

    public static void main(String[] arguments) {
        long startedNs = System.nanoTime();
        if (List.of(arguments).contains("--help") || List.of(arguments).contains("-h")) {
            System.out.print(UpCommand.USAGE);
            return;
        }
        UpCommand command;
        StartupSetup setup;
        try {
            command = UpCommand.parse(arguments);
            setup = StartupSetup.of(command.setup(), System.getenv());
        } catch (IllegalArgumentException e) {
            throw ServiceStart.exitWithUsageError(e, "up");
        }
        Standalone node =
                setup == null
                        ? startOrEnd(command, application(command))
                        : startAndApply(command, setup);
        System.out.printf(
                "taffrail is up (%.1f s): %s for REST, WebSocket and the dashboard; Kafka clients at"
                        + " %s; data in %s%n",
                (System.nanoTime() - startedNs) / 1e9,
                node.httpUrl(),
                node.bootstrapServers(),
                node.places.data().stream()
                        .map(directory -> directory.toAbsolutePath().normalize().toString())
                        .collect(Collectors.joining(" and ")));
        // Testcontainers waits for this line; see deploy/image/bin/as-kafka.
        String readyLine = node.context.getEnvironment().getProperty("taffrail.ready-line");
        if (readyLine != null) {
            System.out.println(readyLine);
        }
    }
}

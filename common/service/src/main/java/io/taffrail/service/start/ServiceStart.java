package io.taffrail.service.start;

import io.taffrail.kernel.Release;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.service.settings.ConfigOption;
import io.taffrail.service.settings.Service;
import io.taffrail.service.settings.StartSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.support.EnvironmentPostProcessorApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;

/**
 * Runs a service as the one purpose of its process. A start that fails ends the process with the
 * cause and the remedy in a line or two: a wrong port is far more common than they met a bug, and a
 * stack trace hides both.
 */
public final class ServiceStart {

    /** They tell of the same failure again, at length. */
    private static final Map<String, Object> QUIET =
            Map.of(
                    "logging.level.org.springframework.boot.SpringApplication", "off",
                    "logging.level.org.springframework.boot.diagnostics", "off",
                    "logging.level.org.springframework.boot.web.server.servlet.context", "error",
                    "logging.level.org.apache.catalina.loader.WebappClassLoaderBase", "off",
                    "logging.level.com.zaxxer.hikari.pool.HikariPool", "off",
                    "logging.level.org.apache.ratis.util.LifeCycle", "off",
                    "logging.level.org.apache.ratis.server.storage.RaftStorageDirectory", "off");

    /** Of Tomcat's threads, those without which no request is taken. */
    private static final List<String> VITAL_OF_TOMCAT = List.of("-Acceptor", "-Poller");

    /** As the JVM itself ends after a SIGTERM. */
    private static final int EXIT_SIGTERM = 143;

    private static final Logger LOG = LoggerFactory.getLogger(ServiceStart.class);

    private ServiceStart() {}

    /**
     * Gives the running service, or ends the process.
     *
     * @param arguments Spring's, and {@code --config FILE}
     */
    public static ConfigurableApplicationContext run(
            SpringApplication application, Service service, String... arguments) {
        ConfigOption option;
        try {
            option = ConfigOption.in(arguments);
        } catch (IllegalArgumentException e) {
            throw endAsMisunderstood(e, service.name().toLowerCase(Locale.ROOT));
        }
        return run(
                application,
                () -> StartSettings.read(service, List.of(), System.getenv(), option.file()),
                option.others());
    }

    /**
     * The same for a service with options of its own.
     *
     * @param reading fails with what is wrong with the settings
     * @param arguments Spring's
     */
    public static ConfigurableApplicationContext run(
            SpringApplication application,
            Supplier<StartSettings> reading,
            List<String> arguments) {
        OwnProcess.take();
        // Who stops a start need not wait until what has begun is closed in order.
        var endAtOnce = new Thread(() -> Runtime.getRuntime().halt(EXIT_SIGTERM));
        Runtime.getRuntime().addShutdownHook(endAtOnce);
        try {
            StartSettings settings = reading.get();
            ConfigurableApplicationContext running =
                    run(
                            application,
                            settings,
                            Stream.concat(arguments.stream(), settings.asArguments().stream())
                                    .toArray(String[]::new));
            Runtime.getRuntime().removeShutdownHook(endAtOnce);
            UnknownProperties.of(running, settings, arguments, System.getenv().keySet())
                    .forEach(LOG::warn);
            ReadinessLog.watch(running, Clock.system());
            watchWebServer();
            return running;
        } catch (SpringApplication.AbandonedRunException e) {
            // A tool that only wants to look at the context, and not to run it.
            throw e;
        } catch (RuntimeException | Error e) {
            throw end(e);
        }
    }

    /** Has a service that shares its process go by the settings of files and variables too. */
    public static void give(SpringApplication application, StartSettings settings) {
        application.addListeners(new GivenSettings(settings));
    }

    private static ConfigurableApplicationContext run(
            SpringApplication application, StartSettings settings, String[] arguments) {
        // Spring's own lines say the same as ours, and more than anyone needs.
        application.setLogStartupInfo(false);
        application.addListeners(
                new GivenSettings(settings),
                new QuietFailures(),
                (ApplicationListener<ApplicationPreparedEvent>) _ -> begin(settings),
                (ApplicationListener<ContextClosedEvent>) _ -> OwnProcess.stops());
        return application.run(arguments);
    }

    /** The first that is done when the logging is set up. */
    private static void begin(StartSettings settings) {
        LoggedErrors.watch();
        LOG.info("taffrail {} on Java {}", Release.VERSION, Runtime.version());
        settings.warnings().forEach(LOG::warn);
        settings.remarks().forEach(LOG::info);
    }

    /**
     * Ends the process, because its command line cannot be read.
     *
     * @param command as it is typed after {@code taffrail}
     * @return so that callers can say {@code throw}
     */
    public static IllegalArgumentException endAsMisunderstood(
            IllegalArgumentException failure, String command) {
        System.err.println("taffrail: " + failure.getMessage());
        System.err.println("  run `taffrail " + command + " --help` for the options");
        Runtime.getRuntime().halt(2);
        return failure;
    }

    private static void watchWebServer() {
        var threads = new Thread[2 * Thread.activeCount()];
        int count = Thread.enumerate(threads);
        for (Thread thread : Arrays.asList(threads).subList(0, count)) {
            if (VITAL_OF_TOMCAT.stream().anyMatch(thread.getName()::endsWith)) {
                OwnProcess.needs(thread, OwnProcess::isStopping);
            }
        }
    }

    /**
     * Ends the process, because what began after the service's own start has failed. Within another
     * program only the service has failed, and its log says why.
     *
     * @return so that callers can say {@code throw}
     */
    public static synchronized IllegalStateException end(Throwable failure) {
        if (!OwnProcess.isTaken()) {
            LOG.error("this node cannot start", failure);
            return new IllegalStateException(StartFailure.reason(failure), failure);
        }
        System.err.println("taffrail: cannot start: " + StartFailure.reason(failure));
        if (StartFailure.isBug(failure)) {
            LOG.error("this is a bug in Taffrail", failure);
        }
        // What has started already keeps nothing that a crash would lose, and its farewell would
        // bury the reason.
        Runtime.getRuntime().halt(1);
        return new IllegalStateException(failure);
    }

    /**
     * Comes after the files with settings are read, so that those go before, and before logging.
     */
    private static final class QuietFailures
            implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

        @Override
        public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
            event.getEnvironment()
                    .getPropertySources()
                    .addLast(new MapPropertySource("quietFailures", QUIET));
        }

        @Override
        public int getOrder() {
            return EnvironmentPostProcessorApplicationListener.DEFAULT_ORDER + 1;
        }
    }
}

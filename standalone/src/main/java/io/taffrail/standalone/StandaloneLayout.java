package io.taffrail.standalone;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * The addresses and directories of a standalone node, as resolved from its settings.
 *
 * @param data the user-facing data directories, one per disk
 * @param logDirectories the broker's log directories
 * @param controllerData the controller's data directory
 * @param advertisedHost the host advertised to Kafka clients
 * @param advertisedPort 0 for the listening port
 */
record StandaloneLayout(
        List<Path> data,
        List<Path> logDirectories,
        Path controllerData,
        String httpHost,
        int httpPort,
        String kafkaHost,
        int kafkaPort,
        String advertisedHost,
        int advertisedPort) {

    static final String DATA = "taffrail.data";
    static final String CONTROLLER_DATA = "taffrail.controller.data-dir";
    static final String LOG_DIRECTORIES = "taffrail.broker.log-directories";

    private static final String ADVERTISED = "taffrail.broker.advertised-host";
    private static final String ADVERTISED_GATEWAY = "taffrail.gateway.advertised-host";

    private static final int PORT_MAX = 65_535;

    /** Reads the settings, and adds the derived ones to the environment. */
    static StandaloneLayout resolve(ConfigurableEnvironment environment) {
        Binder settings = Binder.get(environment);
        String kafkaHost = text(settings, "taffrail.broker.host");
        String advertised =
                settings.bind(ADVERTISED, String.class).orElseGet(() -> reachable(kafkaHost));
        var derived = new LinkedHashMap<String, Object>();
        derived.put(ADVERTISED, advertised);
        derived.put(ADVERTISED_GATEWAY, advertised);
        environment.getPropertySources().addLast(new MapPropertySource("concluded", derived));

        List<Path> logs = settings.bind(LOG_DIRECTORIES, Bindable.listOf(Path.class)).get();
        Path controllerData = Path.of(text(settings, CONTROLLER_DATA));
        return new StandaloneLayout(
                known(
                        Stream.concat(Stream.of(controllerData), logs.stream()),
                        settings.bind(DATA, Bindable.listOf(Path.class)).get()),
                logs,
                controllerData,
                text(settings, "server.address"),
                port(settings, "server.port"),
                kafkaHost,
                port(settings, "taffrail.broker.port"),
                advertised,
                settings.bind("taffrail.broker.advertised-port", Integer.class).orElse(0));
    }

    /** The data directories that are in use, and any directories outside them. */
    private static List<Path> known(Stream<Path> directories, List<Path> data) {
        return directories
                .map(directory ->
                        data.stream().filter(directory::startsWith).findFirst().orElse(directory))
                .distinct()
                .toList();
    }

    private static String text(Binder settings, String name) {
        return settings.bind(name, String.class).get();
    }

    private static int port(Binder settings, String name) {
        return settings.bind(name, Bindable.of(Integer.class), new InRange()).get();
    }

    /** Rejects the value during Spring's binding, which knows its file and line. */
    private static final class InRange implements BindHandler {

        @Override
        public Object onSuccess(
                ConfigurationPropertyName name,
                Bindable<?> target,
                BindContext context,
                Object result) {
            if (result instanceof Integer port && (port < 0 || port > PORT_MAX)) {
                throw new IllegalArgumentException("is not a port: use 0 to " + PORT_MAX);
            }
            return result;
        }
    }

    /** The host name at which clients can reach a listener on that address. */
    static String reachable(String host) {
        boolean isAny = host.equals("0.0.0.0") || host.equals("::");
        return isAny ? "127.0.0.1" : host;
    }

    /** The HTTP address to show to a user: local, or on the advertised host. */
    String httpAddress(int port) {
        boolean isAdvertised = httpHost.equals(kafkaHost);
        return address(isAdvertised ? advertisedHost : reachable(httpHost), port);
    }

    String localHttpAddress(int port) {
        return address(reachable(httpHost), port);
    }

    /** The Kafka address that is advertised to clients. */
    String kafkaAddress(int port) {
        return address(advertisedHost, advertisedPort == 0 ? port : advertisedPort);
    }

    private static String address(String host, int port) {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}

package io.taffrail.standalone;

import io.taffrail.kernel.config.CoordinatorConfigs;
import io.taffrail.service.settings.AdvertisedAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The data directory and the listeners of a standalone node.
 *
 * @param dataDirectory the directory for all data
 * @param httpPort for REST, WebSocket, the dashboard and metrics; 0 picks a free port
 * @param kafkaPort for Kafka clients; 0 picks a free port
 * @param host the address that both listen on; loopback by default, because there is no
 *     authentication
 * @param advertised the address for clients on other machines, as {@code host} or {@code
 *     host:port}; null for the listening address
 * @param settings Kafka's broker settings, such as {@code num.partitions}
 */
public record UpOptions(
        Path dataDirectory,
        int httpPort,
        int kafkaPort,
        String host,
        @Nullable String advertised,
        Map<String, String> settings) {

    public UpOptions(
            Path dataDirectory,
            int httpPort,
            int kafkaPort,
            String host,
            Map<String, String> settings) {
        this(dataDirectory, httpPort, kafkaPort, host, null, settings);
    }

    public static final UpOptions DEFAULT =
            new UpOptions(Path.of("data"), 8080, 9092, "127.0.0.1", Map.of());

    static final String READINESS_CHECKS = "management.endpoint.health.group.readiness.include";

    /** The defaults of a single node. */
    private static final Map<String, String> OF_ONE_NODE =
            Map.of(
                    // As in Kafka's own properties file: a new group should not wait for additional
                    // members.
                    CoordinatorConfigs.GROUP_INITIAL_REBALANCE_DELAY_MS, "0");

    /**
     * The settings of the three services that are derived from these options. They take precedence
     * over the services' defaults.
     */
    String[] asArguments() {
        return asProperties().entrySet().stream()
                .map(property -> "--" + property.getKey() + "=" + property.getValue())
                .toArray(String[]::new);
    }

    /**
     * The settings as defaults that can be overridden. The advertised address is omitted, because
     * it is derived from the listening address.
     */
    Map<String, Object> asDefaults() {
        Map<String, Object> defaults = asProperties();
        defaults.keySet().removeIf(name -> name.contains(".advertised-"));
        return defaults;
    }

    private Map<String, Object> asProperties() {
        Path data = dataDirectory.toAbsolutePath().normalize();
        var properties = new LinkedHashMap<String, Object>();
        properties.put("server.address", host);
        properties.put("server.port", httpPort);
        properties.put(StandaloneLayout.DATA + "[0]", data.toString());
        properties.put(StandaloneLayout.CONTROLLER_DATA, data.resolve("controller").toString());
        properties.put("taffrail.controller.kafka-port", 0);
        // Set as one element, because a path may contain a comma.
        properties.put(StandaloneLayout.LOG_DIRECTORIES + "[0]", data.resolve("broker").toString());
        properties.put("taffrail.broker.host", host);
        properties.put("taffrail.broker.port", kafkaPort);
        AdvertisedAddress address =
                advertised == null
                        ? new AdvertisedAddress(StandaloneLayout.reachable(host), 0)
                        : AdvertisedAddress.parse(advertised);
        properties.put("taffrail.broker.advertised-host", address.host());
        properties.put("taffrail.broker.advertised-port", address.port());
        properties.put("taffrail.gateway.advertised-host", address.host());
        // Not in application.properties: a single service has the same class path, and does not
        // have all of these settings.
        properties.put(READINESS_CHECKS, "readinessState,controller,broker,gateway");
        var all = new LinkedHashMap<>(OF_ONE_NODE);
        all.putAll(settings);
        all.forEach((name, value) -> {
            properties.put("taffrail.broker.kafka[" + name + "]", value);
            properties.put("taffrail.controller.broker-defaults[" + name + "]", value);
            properties.put("taffrail.gateway.broker-properties[" + name + "]", value);
        });
        return properties;
    }
}

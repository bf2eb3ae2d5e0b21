package io.taffrail.cli.command;

import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The addresses and client settings of a cluster, under a name.
 *
 * @param properties Kafka client settings, and the addresses of a gateway and a Connect worker
 */
public record Profile(String name, Properties properties) {
    public static final String BROKERS = "bootstrap.servers";
    public static final String HTTP = "taffrail.http";
    public static final String CONNECT = "taffrail.connect";

    /** The address that stands for an environment variable, or null. */
    @Nullable String variable(String variable) {
        return switch (variable) {
            case "TAFFRAIL_BROKERS" -> properties.getProperty(BROKERS);
            case "TAFFRAIL_HTTP" -> properties.getProperty(HTTP);
            case "TAFFRAIL_CONNECT" -> properties.getProperty(CONNECT);
            default -> null;
        };
    }

    Properties clientSettings() {
        var settings = new Properties();
        settings.putAll(properties);
        settings.keySet().removeAll(Set.of(BROKERS, HTTP, CONNECT));
        return settings;
    }

    /** Prevents the secrets from appearing in a message. */
    @Override
    public String toString() {
        return name;
    }
}

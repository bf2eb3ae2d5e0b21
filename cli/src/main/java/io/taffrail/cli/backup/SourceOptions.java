package io.taffrail.cli.backup;

import io.taffrail.cli.command.ClientSecurity;
import io.taffrail.cli.command.CommandConfig;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Profile;
import io.taffrail.cli.command.Profiles;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.SocketConnections;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to connect to the source of a mirror. None of the target's settings apply to it. */
final class SourceOptions {

    static final String CLIENT_ID = "taffrail-mirror";

    @Option(
            names = "--source",
            paramLabel = "HOST:PORT",
            description =
                    "The bootstrap servers of the source (default: those of its configuration or profile).")
    private @Nullable String brokers;

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description =
                    "A Kafka client properties file with the source's authentication and TLS settings.")
    private @Nullable Path configFile;

    @Option(names = "--source-profile", paramLabel = "NAME", description = "The source's profile.")
    private @Nullable String profile;

    @Option(
            names = "--source-user",
            paramLabel = "NAME",
            description =
                    "Authenticate at the source as this user, with SCRAM-SHA-512. The password is read from a prompt or from standard input.")
    private @Nullable String user;

    @Option(
            names = "--source-tls",
            description = "Connect to the source with TLS (default: with --source-ca-file).")
    private boolean hasTls;

    @Option(
            names = "--source-ca-file",
            paramLabel = "FILE",
            description = "A PEM file with the certificates to trust for the source.")
    private @Nullable Path caFile;

    boolean isGiven() {
        return brokers != null || configFile != null || profile != null;
    }

    Connections connect() {
        Properties settings =
                profile == null ? new Properties() : Profiles.ofUser().get(profile).properties();
        if (configFile != null) {
            settings.putAll(
                    CommandConfig.load(
                            configFile,
                            "Specify the source's client configuration with --source-config."));
        }
        if (brokers != null) {
            settings.put(Profile.BROKERS, brokers);
        }
        if (settings.getProperty(Profile.BROKERS, "").isBlank()) {
            throw new CommandFailure(
                    "The source has no address. Specify it with --source HOST:PORT.");
        }
        ClientSecurity.addTo(settings, user, hasTls, caFile, "--source-ca-file");
        try {
            return new SocketConnections(settings, CLIENT_ID);
        } catch (ConfigException e) {
            String why = String.valueOf(e.getMessage());
            throw new CommandFailure(
                    "The source's settings are invalid: "
                            + why
                            + (why.contains("could not be found")
                                    ? " Add its jar to CLASSPATH."
                                    : ""));
        }
    }
}

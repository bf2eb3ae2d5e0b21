package io.taffrail.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Turns the options for TLS and a user into the settings of a Kafka client. */
public final class ClientSecurity {

    private ClientSecurity() {}

    /**
     * @param user reads that user's password from a prompt or from standard input
     * @param caOption the option that named the file
     */
    public static void addTo(
            Properties settings,
            @Nullable String user,
            boolean hasTls,
            @Nullable Path caFile,
            String caOption) {
        if (caFile != null) {
            if (!Files.isRegularFile(caFile)) {
                throw new CommandFailure(
                        "File %s does not exist. Specify a PEM file with %s."
                                .formatted(caFile, caOption));
            }
            settings.put("ssl.truststore.type", "PEM");
            settings.put("ssl.truststore.location", caFile.toString());
            settings.remove("ssl.truststore.password");
        }
        if (user != null) {
            settings.put("sasl.mechanism", "SCRAM-SHA-512");
            settings.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=%s;"
                            .formatted(quoted(user), quoted(Terminal.password(user))));
        }
        String protocol = settings.getProperty("security.protocol", "").toUpperCase(Locale.ROOT);
        boolean isEncrypted = hasTls || caFile != null || protocol.endsWith("SSL");
        settings.put(
                "security.protocol",
                (user != null || protocol.startsWith("SASL_") ? "SASL_" : "")
                        + (isEncrypted ? "SSL" : "PLAINTEXT"));
    }

    private static String quoted(String text) {
        return '"'
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }
}

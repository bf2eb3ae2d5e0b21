package io.taffrail.service.settings;

import io.taffrail.text.TextFile;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The environment variables with which Kafka's container images name files in their secrets
 * directory: key stores and password files.
 */
final class MountedSecrets {

    static final Path DIRECTORY = Path.of("/etc/kafka/secrets");

    private static final Map<String, String> KEYS =
            Map.of(
                    "ssl.keystore.filename", "ssl.keystore.location",
                    "ssl.truststore.filename", "ssl.truststore.location");

    private static final Map<String, String> PASSWORDS =
            Map.of(
                    "ssl.key.credentials", "ssl.key.password",
                    "ssl.keystore.credentials", "ssl.keystore.password",
                    "ssl.truststore.credentials", "ssl.truststore.password");

    private MountedSecrets() {}

    /**
     * The setting that such a variable corresponds to; null for any other variable.
     *
     * @param name the variable's name, converted to a setting name
     * @param file the variable's value
     * @throws IllegalArgumentException if the password file cannot be read
     */
    static @Nullable GivenSetting find(Path directory, String variable, String name, String file) {
        String ofKey = KEYS.get(name);
        if (ofKey != null) {
            return new GivenSetting(ofKey, directory.resolve(file).toString(), variable);
        }
        String ofPassword = PASSWORDS.get(name);
        if (ofPassword == null) {
            return null;
        }
        String remedy =
                "Mount the password file of %s there, or set %s.".formatted(variable, ofPassword);
        return new GivenSetting(
                ofPassword, TextFile.read(directory.resolve(file), remedy).strip(), variable);
    }
}

package io.taffrail.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountedSecretsTest {

    @TempDir Path directory;

    @Test
    void keysAndPasswordsAreReadFromTheSecretsDirectoryOfKafkasImages() throws IOException {
        Files.writeString(directory.resolve("creds"), "changeit\n");

        assertThat(find("KAFKA_SSL_KEYSTORE_FILENAME", "ssl.keystore.filename", "node.jks"))
                .isEqualTo(
                        new GivenSetting(
                                "ssl.keystore.location",
                                directory.resolve("node.jks").toString(),
                                "KAFKA_SSL_KEYSTORE_FILENAME"));
        assertThat(find("KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.credentials", "creds"))
                .isEqualTo(
                        new GivenSetting(
                                "ssl.key.password", "changeit", "KAFKA_SSL_KEY_CREDENTIALS"));
        assertThat(find("KAFKA_NUM_PARTITIONS", "num.partitions", "6")).isNull();
    }

    @Test
    void aPasswordThatIsNotMountedIsNamed() {
        assertThatThrownBy(() -> find("KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.credentials", "creds"))
                .hasMessageStartingWith(
                        "File %s does not exist. Mount the password file of KAFKA_SSL_KEY_CREDENTIALS there",
                        directory.resolve("creds"))
                .hasMessageEndingWith("or set ssl.key.password.");
    }

    private @Nullable GivenSetting find(String variable, String name, String file) {
        return MountedSecrets.find(directory, variable, name, file);
    }
}

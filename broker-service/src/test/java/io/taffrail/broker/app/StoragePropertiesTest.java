package io.taffrail.broker.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.objectstore.StoreLocation;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class StoragePropertiesTest {

    private static final Map<String, String> KEYS =
            Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "hunter2");

    private static StoreLocation location(Map<String, String> environment, String... settings) {
        var properties = new HashMap<String, String>();
        for (int i = 0; i < settings.length; i += 2) {
            properties.put("taffrail.storage." + settings[i], settings[i + 1]);
        }
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("taffrail.storage", StorageProperties.class)
                .location(environment);
    }

    /** Compose passes every variable, also if it is empty. */
    @Test
    void emptyValuesAreDefaults() {
        assertThat(location(Map.of())).isNull();
        assertThat(location(Map.of(), "url", "", "s3-addressing", "")).isNull();
        assertThat(
                        location(
                                        KEYS,
                                        "url",
                                        "s3://bucket/tiers",
                                        "s3-endpoint",
                                        "",
                                        "s3-region",
                                        "",
                                        "s3-addressing",
                                        "")
                                .folderUrl())
                .isEqualTo("s3://bucket/tiers/");
        assertThat(location(Map.of(), "url", "file:///srv/tiers/").folderUrl())
                .isEqualTo("file:///srv/tiers/");
    }

    @Test
    void onlyCredentialsFromTheEnvironmentAreRequiredAtStartup() {
        assertThatThrownBy(() -> location(Map.of("AWS_ACCESS_KEY_ID", "key"), "url", "s3://bucket"))
                .hasMessageContainingAll(
                        "There are no S3 credentials", "taffrail.storage.s3-credentials");
        assertThat(location(Map.of(), "url", "s3://bucket", "s3-credentials", "web_identity"))
                .isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "url, s3://key:hunter2@bucket",
        "url, https://bucket.example.org/tiers?X-Amz-Signature=hunter2",
        "url, s3://localhost:9000/bucket",
        "url, file://relative/path",
        "s3-endpoint, https://key:hunter2@s3.example.org",
        "s3-endpoint, s3.example.org",
        "s3-region, eu west",
        "s3-ca-file, /nonexistent/ca.pem"
    })
    void anInvalidValueIsNamedWithoutItsCredentials(String name, String value) {
        assertThatThrownBy(() -> location(KEYS, "url", "s3://bucket", name, value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("taffrail.storage." + name)
                .hasMessageNotContainingAny("hunter2", "--s3");
    }
}

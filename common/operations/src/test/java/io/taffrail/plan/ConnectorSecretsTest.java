package io.taffrail.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectorSecretsTest {

    private final ConnectorSecrets secrets = new ConnectorSecrets(Set.of("declared.name"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ssl.keystore.key | -----BEGIN PRIVATE KEY----- hush | (hidden)
                    connection.url | jdbc:oracle:thin:shop/hush@db:1521/orders | (hidden)
                    redis.uri | redis://:hush@cache:6379 | redis://(hidden)@cache:6379
                    amqp.uri | amqp://a:12/hush@queue | (hidden)
                    hook | https://chat.example/services/hush | https://chat.example/(hidden)
                    url | jdbc:postgresql://db/shop?user=a&sig=hush | jdbc:postgresql://db/shop?user=a&sig=(hidden)
                    connection.string | AccountName=a;AccountKey=hush | (hidden)
                    headers | Authorization: Bearer hush | (hidden)
                    unknown.setting | hush | (hidden)
                    declared.name | hush | (hidden)
                    database.host | shop:hush@db | (hidden)
                    """)
    void aSecretIsMaskedInSettingsAndTraces(String setting, String value, String shown) {
        assertThat(secrets.mask(setting, value)).isEqualTo(shown);
        assertThat(
                        secrets.maskText(
                                "Failed with " + value + "\nCaused by: 'hush' is wrong",
                                Map.of(setting, value)))
                .startsWith("Failed with ")
                .doesNotContain("hush");
    }

    @ParameterizedTest
    @CsvSource({
        "tasks.max,3",
        "key.converter,a.B",
        "topics,orders",
        "auto.create,true",
        "db.password,${file:/s:p}",
        "url,http://registry:8081"
    })
    void aHarmlessValueIsShown(String setting, String value) {
        assertThat(secrets.mask(setting, value)).isEqualTo(value);
    }

    @Test
    void credentialsThatAreNotInTheConfigurationAreMaskedByTheirForm() {
        String trace =
                "Cannot reach redis://:hush@cache:6379, password=\"a hush\", Bearer hush\n\tat a.Token.c(B.java:1)\n";

        assertThat(secrets.maskText(trace, Map.of()))
                .contains("Cannot reach redis://(hidden)@cache:6379", "\tat a.Token.c(B.java:1)\n")
                .doesNotContain("hush");
    }

    @Test
    void aMaskNeverReplacesASecret() {
        Map<String, String> stored = Map.of("pin", "1234", "url", "redis://:hush@cache");

        assertThat(
                        secrets.restore(
                                Map.of("pin", "(hidden)", "url", "redis://(hidden)@cache"), stored))
                .isEqualTo(stored);
        assertThatThrownBy(() -> secrets.restore(Map.of("url", "redis://(hidden)@other"), stored))
                .hasMessageContaining("Specify its full value");
        assertThatThrownBy(() -> secrets.restore(Map.of("pin", "(hidden)"), Map.of()))
                .isInstanceOf(PlanException.class);
    }
}

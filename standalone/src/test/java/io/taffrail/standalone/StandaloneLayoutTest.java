package io.taffrail.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class StandaloneLayoutTest {

    @Test
    void theDefaultListensOnLoopbackOnly() {
        StandaloneLayout places = places(Map.of());
        assertThat(places.httpAddress(8080)).isEqualTo("127.0.0.1:8080");
        assertThat(places.kafkaAddress(9092)).isEqualTo("127.0.0.1:9092");
        assertThat(places.data()).containsExactly(Path.of("data").toAbsolutePath());
    }

    @Test
    void theAddressIsTheAdvertisedOrElseTheListenAddress() {
        assertThat(places(Map.of("taffrail.broker.host", "::")).kafkaAddress(1))
                .isEqualTo("127.0.0.1:1");
        assertThat(places(Map.of("taffrail.broker.host", "::1")).kafkaAddress(1))
                .isEqualTo("[::1]:1");
        StandaloneLayout told =
                places(
                        Map.of(
                                "taffrail.broker.advertised-host", "kafka.example.org",
                                "taffrail.broker.advertised-port", "443"));
        assertThat(told.kafkaAddress(9092)).isEqualTo("kafka.example.org:443");
        assertThat(told.httpAddress(8080)).isEqualTo("kafka.example.org:8080");
    }

    @Test
    void httpHasItsOwnAddressWhenKafkaIsExposed() {
        StandaloneLayout places =
                places(
                        Map.of(
                                "taffrail.broker.host", "0.0.0.0",
                                "taffrail.broker.advertised-host", "kafka.example.org"));
        assertThat(places.httpAddress(8080)).isEqualTo("127.0.0.1:8080");
    }

    @Test
    void directoriesOutsideTheDataDirectoryAreListed() {
        assertThat(places(Map.of("taffrail.broker.log-directories", "/disk/logs")).data())
                .containsExactly(Path.of("data").toAbsolutePath(), Path.of("/disk/logs"));
    }

    @Test
    void aPortMustBeInRange() {
        assertThatThrownBy(() -> places(Map.of("server.port", "70000")))
                .isInstanceOf(BindException.class)
                .hasRootCauseMessage("is not a port: use 0 to 65535");
    }

    private static StandaloneLayout places(Map<String, Object> settings) {
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("given", settings));
        environment
                .getPropertySources()
                .addLast(new MapPropertySource("defaults", UpOptions.DEFAULT.asDefaults()));
        return StandaloneLayout.resolve(environment);
    }
}

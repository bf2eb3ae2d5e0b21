package io.taffrail.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.service.settings.GivenSetting;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpCommandTest {

    @Test
    void aValueIsASeparateArgumentOrFollowsAnEqualsSign() {
        UpCommand command =
                UpCommand.parse(
                        "--data",
                        "d=1",
                        "--http-port=1",
                        "--set",
                        "num.partitions = 6",
                        "--set=a=b=c",
                        "--config",
                        "f");

        assertThat(command.file()).isEqualTo(Path.of("f"));
        assertThat(command.settings())
                .containsExactly(
                        new GivenSetting("taffrail.data", "d=1", "--data"),
                        new GivenSetting("server.port", "1", "--http-port"),
                        new GivenSetting("num.partitions", "6", "--set"),
                        new GivenSetting("a", "b=c", "--set"));
    }

    @Test
    void theHostAppliesToKafkaAndHttp() {
        assertThat(UpCommand.parse("--host", "::1").settings())
                .extracting(GivenSetting::name)
                .containsExactly("server.address", "taffrail.broker.host");
    }

    @Test
    void adviceNamesTheFileForSettingsThatComeFromIt() {
        assertThat(UpCommand.parse().sourceOf("--data", "log.dirs")).isEqualTo("--data");
        UpCommand withFile = UpCommand.parse("--config", "f", "--http-port", "1");
        assertThat(withFile.sourceOf("--data", "log.dirs")).isEqualTo("log.dirs in f");
        assertThat(withFile.sourceOf("--http-port", "server.port")).isEqualTo("--http-port");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--http-port=70000|--http-port 70000: '70000' is not a port: use 0 to 65535",
                "--advertise=example.org:x|--advertise example.org:x: 'x' is not a port: use 0 to 65535",
                "--colour=red|unknown option --colour for up",
                "--data|--data requires a value",
                "--set=nothing|--set nothing: use NAME=VALUE"
            })
    void invalidOptionsAreNamed(String word, String message) {
        assertThatThrownBy(() -> UpCommand.parse(word)).hasMessage(message);
    }
}

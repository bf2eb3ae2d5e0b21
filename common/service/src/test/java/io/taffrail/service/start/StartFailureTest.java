package io.taffrail.service.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.service.ScrapeProperties;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ApplicationContextException;

class StartFailureTest {

    @TempDir Path directory;

    @Test
    void aPortInUseIsNamedAtAnyDepthOfTheCauseChain() {
        assertThat(
                        reason(
                                new UncheckedIOException(
                                        new IOException(
                                                "cannot listen on 127.0.0.1:9092: choose another",
                                                new IOException("bind(..) failed")))))
                .isEqualTo("cannot listen on 127.0.0.1:9092: choose another");
        assertThat(reason(new IllegalStateException("Port 8083 is already in use")))
                .isEqualTo(
                        "port 8083 is in use: stop the process that uses it, or choose another with server.port");
    }

    @Test
    void aDirectoryLockedByAnotherProcessIsNamed() {
        var held =
                new SQLException(
                        "Database may be already in use: \"/data/controller/projection.mv.db\"",
                        "90020",
                        90020);
        assertThat(reason(held)).startsWith("the data in /data/controller is in use");
    }

    @Test
    void anInvalidSettingIsReportedWithItsOwnMessage() {
        var setting = new IllegalArgumentException("log.retention.hours soon is not a number");
        assertThat(reason(setting)).isEqualTo("log.retention.hours soon is not a number");
        assertThat(StartFailure.isBug(wrapped(setting))).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "taffrail.metrics.partitions-max|many|is not an integer",
                "taffrail.metrics.partitions-max|-1|is negative: use 0 for totals only",
            })
    void aValueThatSpringCannotBindIsNamedWithTheValidValues(
            String name, String value, String why) {
        var binder = new Binder(new MapConfigurationPropertySource(Map.of(name, value)));
        assertThatThrownBy(() -> binder.bind("taffrail.metrics", ScrapeProperties.class))
                .satisfies(failure ->
                        assertThat(reason(failure)).isEqualTo(name + " " + value + " " + why));
    }

    @Test
    void aBugIsShownWithItsLocation() {
        assertThat(StartFailure.isBug(wrapped(new NullPointerException("x is null")))).isTrue();
        assertThat(reason(new NullPointerException("x is null")))
                .isEqualTo("NullPointerException: x is null");
    }

    @Test
    void aDirectoryIsCreatedOrRejectedWithTheReason() throws IOException {
        Path folder = directory.resolve("é/data");
        DataDirectoryCheck.require(folder, "choose another");
        assertThat(folder).isEmptyDirectory();
        Path file = Files.writeString(directory.resolve("file"), "");
        assertThatThrownBy(() -> DataDirectoryCheck.require(file.resolve("data"), "choose another"))
                .hasMessage(
                        "cannot store data in "
                                + file.resolve("data")
                                + " ("
                                + file
                                + " is a file): choose another");
    }

    private static String reason(Throwable cause) {
        return StartFailure.reason(wrapped(cause));
    }

    private static Throwable wrapped(Throwable cause) {
        return new ApplicationContextException(
                "Failed to start bean", new CompletionException(cause));
    }
}

package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExternalCommandTest {

    @Test
    void aCommandThatHangsTimesOut() {
        assertThatThrownBy(() -> ExternalCommand.run(Duration.ZERO, Map.of(), "sleep", "60"))
                .hasMessageContaining("'sleep 60' timed out");
    }

    @Test
    void aFailureIncludesTheOutput() {
        assertThatThrownBy(() -> ExternalCommand.run("sh", "-c", "echo busy >&2; exit 1"))
                .hasMessageEndingWith("failed: busy");
    }
}

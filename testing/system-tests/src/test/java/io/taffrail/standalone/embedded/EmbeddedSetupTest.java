package io.taffrail.standalone.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.systemtest.Program;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
@EmbeddedTaffrail(apply = EmbeddedSetupTest.FILE, variables = "TEAM=pay")
class EmbeddedSetupTest {

    static final String FILE = "src/test/resources/setup/embedded.yaml";

    @Test
    void theFileIsAppliedBeforeTheFirstTest(EmbeddedCluster taffrail) {
        assertThat(
                        Program.run("curl", "-s", taffrail.httpUrl() + "/topics/pay-jobs/queues")
                                .output())
                .contains("\"group\":\"workers\"");
    }

    @Test
    void anErrorHasItsLine(EmbeddedCluster taffrail) {
        assertThatThrownBy(() -> taffrail.apply(Path.of(FILE), Map.of("TEAM", "")))
                .hasMessageContaining("embedded.yaml:2: The variable TEAM is empty");
    }
}

package io.taffrail.standalone.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Installed;
import io.taffrail.standalone.Program;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A browser manages topics and broker settings, and axe checks the accessibility of each new page.
 */
@Tag("system")
class ManagementPagesTest {

    private static final int SCRIPT_S_MAX = 180;

    @TempDir Path directory;

    @Test
    void topicsAreCreatedCopiedPurgedExportedAndImportedAndSettingsChangedInTheBrowser()
            throws Exception {
        Installed.assumeChromium();
        try (var services = new ServicesInProcess(directory).broker()) {
            Program script =
                    Program.runWithin(
                            SCRIPT_S_MAX,
                            "node",
                            Path.of("..", "web-ui", "dev", "manage.mjs").toString(),
                            "--url",
                            "http://" + services.gateway().httpAddresses().getLast());

            assertThat(script.exitCode()).as(script.output()).isZero();
        }
    }
}

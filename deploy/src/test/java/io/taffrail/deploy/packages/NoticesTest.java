package io.taffrail.deploy.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class NoticesTest {

    @Test
    void theArchiveHasNoticesForEveryLibraryAndNativeCodeForOnePlatform() throws Exception {
        List<String> files =
                Packages.run(Map.of(), "tar", "-tf", Packages.archive().toString())
                        .lines()
                        .map(path -> path.substring(path.lastIndexOf('/') + 1))
                        .toList();
        String notices = Files.readString(Packages.TREE.resolve("THIRD-PARTY-NOTICES.md"));
        String own = "-" + VersionTest.version() + ".jar";

        assertThat(files).contains("THIRD-PARTY-NOTICES.md", "dashboard-licenses.txt");
        assertThat(files).filteredOn(file -> file.startsWith("duckdb_jdbc")).hasSize(1);
        assertThat(files)
                .filteredOn(file -> file.endsWith(".jar") && !file.endsWith(own))
                .map(file -> "`" + file.replaceFirst("-\\d.*", "") + "`")
                .isNotEmpty()
                .filteredOn(artifact -> !notices.contains(artifact))
                .as("libraries that THIRD-PARTY-NOTICES.md does not list")
                .isEmpty();
    }
}

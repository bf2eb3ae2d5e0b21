package io.taffrail.controller.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a controller requires of its peers before it has applied its whole log. */
class SecretRequirementTest {

    @TempDir Path directory;

    @Test
    void aDirectoryOfLevel8RequiresNothingUntilTheLevelIsRaised() throws IOException {
        createLog();
        SecretRequirement requirement = start();
        assertThat(requirement.applies()).isFalse();

        requirement.onSnapshot(at(20, 9));
        assertThat(requirement.applies()).isTrue();
        assertThat(directory.resolve("secret-required")).hasContent("20");
    }

    @Test
    void aDowngradeEndsTheRequirementButAReplayDoesNot() throws IOException {
        createLog();
        start().onSnapshot(at(20, 9));
        SecretRequirement restarted = start();
        assertThat(restarted.applies()).isTrue();
        restarted.onSnapshot(at(10, 8));
        assertThat(restarted.applies()).isTrue();

        restarted.onSnapshot(at(30, 8));
        assertThat(restarted.applies()).isFalse();
        assertThat(start().applies()).isFalse();
    }

    @Test
    void aJoiningControllerRequiresTheSecretUnlessAPeerRunsAnEarlierRelease() throws IOException {
        SecretRequirement requirement = start();
        assertThat(requirement.applies()).isTrue();
        new JoinMarker(directory).write(true);
        requirement.onSnapshot(at(10, 8));
        assertThat(requirement.applies()).isTrue();

        requirement.onEarlierRelease();
        assertThat(requirement.applies()).isFalse();
        requirement.onSnapshot(at(20, 9));
        assertThat(requirement.applies()).isTrue();
    }

    private void createLog() throws IOException {
        Files.createDirectory(directory.resolve("log"));
    }

    private SecretRequirement start() throws IOException {
        var requirement = new SecretRequirement(directory);
        requirement.load();
        return requirement;
    }

    private static MetadataImage at(long index, int level) {
        return MetadataImage.EMPTY.evolve(
                new MetadataEntry(
                        index,
                        0,
                        "",
                        List.of(new FeatureLevelChanged(RulesLevels.FEATURE, (short) level))));
    }
}

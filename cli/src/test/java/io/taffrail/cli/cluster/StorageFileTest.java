package io.taffrail.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StorageFileTest {

    private static final String URL = "taffrail.storage.url";
    private static final String REGION = "taffrail.storage.s3-region";

    @TempDir private Path directory;

    @Test
    void aSettingStaysUntilItIsEmptied() throws IOException {
        StorageFile.update(directory, Map.of(URL, "file:///srv/tiers"), Map.of());
        StorageFile.update(directory, Map.of(REGION, "eu-west-1"), Map.of());
        assertThat(StorageFile.read(directory)).containsOnlyKeys(URL, REGION);

        StorageFile.update(directory, Map.of(URL, ""), Map.of());
        assertThat(StorageFile.read(directory)).containsOnlyKeys(REGION);
    }

    @Test
    void aUrlWithCredentialsIsNotStored() {
        assertThatThrownBy(() ->
                        StorageFile.update(
                                directory, Map.of(URL, "s3://key:secret@bucket"), Map.of()))
                .hasMessageContaining("must not contain credentials");
        assertThat(directory).isEmptyDirectory();
    }
}

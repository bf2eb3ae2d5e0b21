package io.taffrail.broker.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs whose names differ only in letter case. */
class DirectoryNamesTest {

    private static final PartitionName OLDER = new PartitionName("orders", 0);
    private static final PartitionName NEWER = new PartitionName("Orders", 0);

    @TempDir Path root;
    private LogDirectory directory;

    /** Logs that are open count as crashed. */
    private void restart(Disk disk) throws IOException {
        close();
        directory = LogDirectory.open(disk, root, 1, "cluster", UUID::randomUUID, _ -> {});
    }

    @AfterEach
    void close() throws IOException {
        if (directory != null) {
            directory.close(_ -> -1);
        }
    }

    private PartitionLog open(PartitionName name) throws IOException {
        return directory.openLog(
                name, new UUID(1, name.hashCode()), LogConfig.DEFAULT, new BatchValidator());
    }

    private void create(PartitionName name, int records) throws IOException {
        open(name)
                .append(
                        new AppendRequest(LogFixture.batch(records), AppendOrigin.CLIENT),
                        0,
                        LogFixture.NOW_MS);
    }

    @Test
    void theNewerIsRejectedAlsoAfterACrashAndItsDeletionSparesTheOlder() throws IOException {
        restart(CaseInsensitiveDisk.in(root));
        create(OLDER, 3);

        for (int run = 0; run < 2; run++) {
            directory.deleteLog(NEWER);
            assertThatThrownBy(() -> open(NEWER))
                    .hasMessageContaining("'Orders' collides with topic 'orders'");
            assertThat(directory.isOffline()).isFalse();
            restart(CaseInsensitiveDisk.in(root));
        }

        assertThat(open(OLDER).view().endOffset()).isEqualTo(3);
        assertThat(directory.strays().list()).isEmpty();
    }

    @Test
    void aDeletionFreesTheName() throws IOException {
        restart(CaseInsensitiveDisk.in(root));
        create(OLDER, 3);

        directory.deleteLog(OLDER);

        assertThat(open(NEWER).view().endOffset()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition.metadata.tmp", "00000000000000000000.log"})
    void aLeftoverWithAnotherSpellingDoesNotBecomeTheLogsName(String file) throws IOException {
        Files.createFile(Files.createDirectory(root.resolve("Orders-0")).resolve(file));
        restart(CaseInsensitiveDisk.in(root));
        create(OLDER, 3);

        for (StrayLog stray : directory.strays().list()) {
            directory.strays().remove(stray);
        }
        restart(CaseInsensitiveDisk.in(root));

        assertThat(directory.partitions()).containsOnlyKeys(OLDER);
        assertThat(open(OLDER).view().endOffset()).isEqualTo(3);
    }

    @Test
    void bothWorkOnADiskThatDistinguishesThem() throws IOException {
        restart(Disk.real());
        assumeTrue(!Files.exists(root.resolve(".LOCK")), "this disk ignores letter case");
        create(OLDER, 3);
        create(NEWER, 5);

        restart(Disk.real());

        assertThat(open(OLDER).view().endOffset()).isEqualTo(3);
        assertThat(open(NEWER).view().endOffset()).isEqualTo(5);
    }
}

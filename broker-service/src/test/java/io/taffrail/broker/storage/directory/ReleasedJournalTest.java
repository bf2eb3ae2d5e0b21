package io.taffrail.broker.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The archive is the log directory of a killed ff80b41 node. Each of its two segments was then
 * truncated to its first record, as a power loss would leave it, so the other three records are
 * only in the journal.
 */
class ReleasedJournalTest {

    @Test
    void theJournalOfTheLastReleaseIsRecovered(@TempDir Path root) throws IOException {
        try (var zip =
                new ZipInputStream(getClass().getResourceAsStream("/power-loss-ff80b41.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = root.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }

        LogDirectory directory =
                LogDirectory.open(
                        Disk.real(), root, 1, "zbUilRdYTMe4cPlRpOnesw", UUID::randomUUID, _ -> {});

        assertThat(directory.replayed().frames()).isEqualTo(6);
        for (String topic : List.of("orders", "payments")) {
            var name = new PartitionName(topic, 0);
            PartitionLog log =
                    directory.openLog(
                            name, directory.topicId(name), LogConfig.DEFAULT, new BatchValidator());
            assertThat(log.view().endOffset()).isEqualTo(4);
            Path segment = log.directory().resolve("0".repeat(20) + ".log");
            assertThat(Files.readString(segment, StandardCharsets.ISO_8859_1))
                    .containsSubsequence(topic + "-0", topic + "-1", topic + "-2", topic + "-3");
            directory.closeLog(name);
        }
        directory.close(_ -> -1);
    }
}

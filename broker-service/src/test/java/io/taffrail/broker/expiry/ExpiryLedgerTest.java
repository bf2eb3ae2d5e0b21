package io.taffrail.broker.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.protocol.wire.ExpiredOffsetsRequest;
import io.taffrail.protocol.wire.ExpiredRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ledger's limits, and its file. */
class ExpiryLedgerTest {
    private static final UUID TOPIC = new UUID(1, 2);

    private final ExpiryLedger ledger = new ExpiryLedger(new UUID(0, 1));
    private final Disk disk = Disk.real();

    @TempDir Path directory;

    private static ExpiredRange deleted(int partition, long start, long end) {
        return ExpiredRange.of(
                new Loss(
                        new Loss.Key(TOPIC, "", Loss.Kind.UNCOMMITTED),
                        end,
                        Loss.Range.whole(partition, start, end)));
    }

    private ExpiryLedger restarted() {
        var next = new ExpiryLedger(new UUID(0, 2));
        new LedgerFile(next, disk, () -> List.of(directory)).load();
        return next;
    }

    @Test
    void aGatewayThatWasAwayGetsAllOffsetsInFewRanges() {
        for (long start = 0; start < 100; start += 10) {
            ledger.add(deleted(0, start, start + 10));
        }
        var response = ledger.after(ExpiredOffsetsRequest.ALL);
        assertThat(response.ranges())
                .hasSize(ExpiryLedger.RANGES_PER_SOURCE)
                .startsWith(deleted(0, 0, 70));
        assertThat(ledger.after(response.next()).ranges()).isEmpty();
        ledger.onMissed(TOPIC, 0, 95, 200);
        assertThat(ledger.after(response.next()).ranges())
                .flatMap(ExpiredRange::misses)
                .containsExactly(new ExpiredRange.Miss(95, 200));
    }

    @Test
    void theNumberAndAgeOfRangesAreLimited() {
        for (int partition = 0; partition <= ExpiryLedger.RANGES_MAX; partition++) {
            ledger.add(deleted(partition, 0, 1));
        }
        assertThat(ledger.all()).hasSize(ExpiryLedger.RANGES_MAX);
        ledger.add(deleted(0, 1, ExpiryLedger.KEPT_MS + 2));
        assertThat(ledger.all()).hasSize(1);
    }

    @Test
    void rangesSurviveARestartAndAMissingOrDamagedFileIsEmpty() throws IOException {
        assertThat(restarted().all()).isEmpty();
        ledger.add(deleted(0, 10, 100));
        new LedgerFile(ledger, disk, () -> List.of(directory)).save();

        assertThat(restarted().after(ledger.after(ExpiredOffsetsRequest.ALL).next()).ranges())
                .containsExactly(deleted(0, 10, 100));
        Path file = directory.resolve(LedgerFile.NAME);
        byte[] intact = Files.readAllBytes(file);
        for (int position : List.of(0, 1, 9)) {
            byte[] damaged = intact.clone();
            damaged[position] ^= 64;
            Files.write(file, damaged);
            assertThat(restarted().all()).isEmpty();
        }
    }
}

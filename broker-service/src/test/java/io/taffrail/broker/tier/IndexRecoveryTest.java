package io.taffrail.broker.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.broker.storage.log.Retention;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The store has two uploads of ten records, each one object and one page. */
class IndexRecoveryTest {
    private final TierFixture store =
            new TierFixture(new TierLimits(1, 64 << 10, Long.MAX_VALUE, 4, 1), 64 << 20);

    @TempDir Path directory;

    private LogFixture local;
    private TierImage first;
    private TierImage second;

    @BeforeEach
    void upload() throws IOException {
        local = new LogFixture(directory);
        local.open();
        for (int i = 0; i < 20; i++) {
            local.append(LogFixture.batch(1));
        }
        first = upload(TierImage.NONE, 10);
        second = upload(first, 20);
        lose("index-00000000000000000010");
    }

    @AfterEach
    void close() throws IOException {
        local.log.close();
    }

    private RemoteLog remote(TierImage tier) {
        return new RemoteLog(store.partition(0), tier);
    }

    private TierImage upload(TierImage before, long endOffset) {
        return store.await(
                new Upload(remote(before), local.log.view(), endOffset, 0).run(Long.MAX_VALUE));
    }

    private void lose(String name) {
        assertThat(store.objects.keySet().removeIf(key -> key.contains(name))).isTrue();
    }

    private TierImage recover(TierImage restored, long localStartOffset) {
        local.log.deleteRecordsBefore(localStartOffset);
        return store.await(
                new IndexRecovery(remote(restored), local.log.view(), 1, store.time::execute)
                        .run());
    }

    @ParameterizedTest
    @CsvSource({"false, 5, 10", "false, 15, 20", "true, 0, 10", "true, 20, 20"})
    void theRecordsBeforeTheLocalLogAreFound(
            boolean knowsFirstUpload, long localStartOffset, long endOffset) {
        TierImage recovered = recover(knowsFirstUpload ? first : TierImage.NONE, localStartOffset);

        assertThat(List.of(recovered.startOffset(), recovered.endOffset()))
                .containsExactly(0L, endOffset);
        for (long offset = 0; offset < endOffset; offset++) {
            assertThat(store.read(remote(recovered), offset).extent().startOffset())
                    .isEqualTo(offset);
        }
    }

    @Test
    void recordsWhoseObjectsWerePurgedStayDeleted() {
        lose("records-00000000000000000010");
        lose("page-00000000000000000010");

        assertThat(recover(first, 20).startOffset()).isEqualTo(10);
    }

    @Test
    void recordsThatDisablingHasDeletedStayDeleted() {
        TierImage disabled = TierImage.empty(second.version() + 1, 0);

        assertThat(recover(disabled, 20)).isEqualTo(disabled);
    }

    @Test
    void aLeaderThatDeletedRecordsBeforeTheyWereUploadedMovesTheStart() {
        for (int i = 0; i < 10; i++) {
            local.append(LogFixture.batch(1));
        }
        local.log.deleteRecordsBefore(25);
        RemoteLog remote = remote(second);
        var recovery = new IndexRecovery(remote, local.log.view(), 1, store.time::execute);

        remote.partition().onFirstUpload(25);

        assertThat(store.await(recovery.run()))
                .isEqualTo(TierImage.empty(second.version() + 1, 25));
    }

    @Test
    void aLostLocalSegmentKeepsTheUploadedRecords() {
        local.append(LogFixture.batch(5));

        assertThat(recover(second, 25)).isEqualTo(second);
        assertThatThrownBy(() -> store.read(remote(second), 22))
                .cause()
                .matches(failure -> RemoteStorageException.of(failure).isPermanent());
    }

    @Test
    void aGapIsNotClosedIfAnIndexIsMissing() {
        local.append(LogFixture.batch(5));
        lose("index-00000000000000000020");

        assertThatThrownBy(() -> recover(second, 25)).hasMessageContaining("is missing");
    }

    @Test
    void anIndexOfAnotherHistoryIsNotUsed() {
        var other = new TierImage(1, 0, 10, 0, new TierImage.Index(0, 99, 50), 1, 1, 1);

        assertThatThrownBy(() -> recover(other, 0))
                .hasMessageContaining("index-00000000000000000010-0-0000000000000063 is missing");
    }

    @Test
    void retentionNeedsNoPageThatHasExpired() {
        lose("page-00000000000000000010");
        var limits = new Retention.Limits(-1, second.sizeBytes() - first.sizeBytes());

        TierImage retained =
                store.await(TierRetention.apply(remote(second), limits, 0, 0, store.time::execute));

        assertThat(List.of(retained.startOffset(), retained.sizeBytes()))
                .containsExactly(10L, limits.bytes());
    }
}

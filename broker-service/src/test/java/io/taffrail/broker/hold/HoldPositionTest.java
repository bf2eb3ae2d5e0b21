package io.taffrail.broker.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.protocol.wire.HeldRecordsResponse.Cause;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commits that refer to other records than the log has. */
class HoldPositionTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "at the end, 100, 2, -1, 100, POSITION",
        "beyond the end, 101, -1, -1, 0, NO_POSITION",
        "replaced by an unclean election, 70, 1, 2, 40, POSITION",
        "before the replaced records, 30, 1, 2, 30, POSITION",
        "after an unclean election, 70, 2, 2, 70, POSITION"
    })
    void aCommitReleasesOnlyRecordsThatItsGroupCanHaveRead(
            String what, long offset, int epoch, int uncleanEpoch, long held, Cause cause) {
        var position = new HoldPosition();

        position.onCommit(
                new HoldSources.Commit(offset, epoch),
                LeaderEpochs.EMPTY.with(1, 0).with(2, 40),
                100,
                uncleanEpoch);

        assertThat(position.offset()).as(what).isEqualTo(held);
        assertThat(position.cause()).isEqualTo(cause);
    }
}

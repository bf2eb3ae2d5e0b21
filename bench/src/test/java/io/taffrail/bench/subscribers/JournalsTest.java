package io.taffrail.bench.subscribers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Plants each type of loss and duplicate, to prove that the verification detects it. */
class JournalsTest {

    private final Produced produced = new Produced(1);
    private final SoloJournal solo = new SoloJournal(1);
    private final GroupJournal group = new GroupJournal(1, 2);

    JournalsTest() {
        for (int i = 0; i < 3; i++) {
            produced.acknowledged(0, i, 100 + i);
        }
    }

    @Test
    void aSubscriberWithEveryRecordInOrderIsComplete() {
        solo.received(0, 0, 100);
        solo.received(0, 1, 101);
        assertThat(solo.isComplete(produced.totals())).isFalse();
        solo.received(0, 2, 102);

        assertThat(solo.isComplete(produced.totals())).isTrue();
        assertThat(solo.repeated()).isZero();
    }

    @Test
    void aGapADuplicateAndAWrongRecordAreDetected() {
        solo.received(0, 0, 100);
        solo.received(0, 0, 100);
        solo.received(0, 2, 102);

        assertThat(solo.repeated()).isOne();
        assertThat(solo.missed()).isOne();
        assertThat(solo.isComplete(produced.totals())).isFalse();

        var other = new SoloJournal(1);
        other.received(0, 0, 100);
        other.received(0, 1, 999);
        other.received(0, 2, 102);
        assertThat(other.isComplete(produced.totals())).isFalse();
    }

    @Test
    void aDuplicateInTheGroupIsClassifiedByWhetherItsFirstGatewayDied() {
        group.received(1, 0, 0, 0, 100, 1);
        group.received(2, 1, 0, 1, 101, 1);
        group.died(0, 102);
        group.received(2, 1, 0, 0, 100, 2);
        group.received(2, 1, 0, 1, 101, 3);
        assertThat(group.allResumedNs()).isZero();
        group.received(1, 0, 0, 2, 102, 3);
        assertThat(group.allResumedNs()).as("the dead one's last words").isZero();
        group.received(2, 1, 0, 2, 102, 4);

        assertThat(group.repeatedAfterKill()).isEqualTo(2);
        assertThat(group.repeatedOtherwise()).isOne();
        assertThat(group.distinct()).isEqualTo(3);
        assertThat(group.readers()).isEqualTo(2);
        assertThat(group.allResumedNs()).isEqualTo(4);
    }
}

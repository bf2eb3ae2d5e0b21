package io.taffrail.gateway.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UnreadMarksTest {

    @Test
    void aLongBacklogUsesLimitedMemoryAndIsConfirmedToTheEndOfEachPartition() {
        Queue<Runnable> waits = new ArrayDeque<>();
        List<Mark> read = new ArrayList<>();
        var unread = new UnreadMarks(waits::add, read::addAll);
        Mark busy = new Lease(new TopicPartition("t", 0), new UUID(0, 1)).mark();
        Mark quiet = new Lease(new TopicPartition("t", 1), new UUID(0, 1)).mark();
        for (int offset = 1; offset <= 10_000; offset++) {
            unread.add(List.of(offset == 5_000 ? quiet.at(1) : busy.at(offset)));
        }
        assertThat(waits).hasSize(UnreadMarks.WAITS_MAX);

        for (int i = 0; i < UnreadMarks.WAITS_MAX; i++) {
            waits.remove().run();
        }
        assertThat(read).hasSize(UnreadMarks.WAITS_MAX).endsWith(busy.at(UnreadMarks.WAITS_MAX));
        waits.remove().run();

        assertThat(read).endsWith(busy.at(10_000), quiet.at(1));
        assertThat(waits).isEmpty();
    }
}

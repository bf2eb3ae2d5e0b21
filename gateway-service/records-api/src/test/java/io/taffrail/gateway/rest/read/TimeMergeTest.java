package io.taffrail.gateway.rest.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.rest.read.TimeMerge.Upcoming;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeMergeTest {

    @Test
    void choosesByTimeAndThenByPartitionAndOffset() {
        Upcoming first = upcoming(0, 1, 5, 5);
        Upcoming second = upcoming(1, 2, 5, 7);
        var merge = new TimeMerge(List.of(first, second));
        List<Integer> order = new ArrayList<>();
        for (Upcoming wanted = merge.nextToScan(); wanted != null; wanted = merge.nextToScan()) {
            merge.requeue(wanted);
        }
        while (merge.choose()) {
            order.add(merge.chosen().getLast().partition());
        }
        assertThat(order).containsExactly(0, 1, 0, 0, 1, 1);
        assertThat(merge.chosenBytes()).isEqualTo(60);
    }

    @Test
    void requestsMoreOfAPartitionBeforeItsNextRecordCouldBeMissed() {
        var long1 = upcoming(0, 1, 9);
        var short1 = new Upcoming(1, 40);
        short1.add(40, 2, 10);
        short1.scannedUpTo(41, false);
        var merge = new TimeMerge(List.of(long1, short1));
        merge.requeue(wanted(merge));
        merge.requeue(wanted(merge));
        assertThat(merge.choose()).isTrue();
        assertThat(merge.nextToScan()).isNull();
        assertThat(merge.choose()).isTrue();
        assertThat(merge.nextToScan()).isSameAs(short1);
        assertThat(short1.position()).isEqualTo(41);
        assertThat(long1.position()).isEqualTo(1);
    }

    private static Upcoming wanted(TimeMerge merge) {
        Upcoming wanted = merge.nextToScan();
        assertThat(wanted).isNotNull();
        return wanted;
    }

    private static Upcoming upcoming(int partition, long... times) {
        var upcoming = new Upcoming(partition, 0);
        for (int i = 0; i < times.length; i++) {
            upcoming.add(i, times[i], 10);
        }
        upcoming.scannedUpTo(times.length, true);
        return upcoming;
    }
}

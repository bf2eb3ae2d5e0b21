package io.taffrail.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class CoordinatorPartitionerTest {

    @Test
    void aGroupMapsToTheSamePartitionAsInKafka() {
        var random = new Random(5);
        for (int i = 0; i < 10_000; i++) {
            String group = Integer.toString(random.nextInt(), 36);
            int partitions = 1 + random.nextInt(100);
            assertThat(CoordinatorPartitioner.partitionOf(group, partitions))
                    .isEqualTo(Utils.abs(group.hashCode()) % partitions);
        }
    }

    @Test
    void theMinimumHashCodeMapsToAValidPartition() {
        String group = "polygenelubricants";
        assertThat(group.hashCode()).isEqualTo(Integer.MIN_VALUE);

        assertThat(CoordinatorPartitioner.partitionOf(group, 50)).isZero();
    }
}

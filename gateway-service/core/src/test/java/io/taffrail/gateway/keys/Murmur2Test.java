package io.taffrail.gateway.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.junit.jupiter.api.Test;

class Murmur2Test {

    @Test
    void aKeyGoesToTheSamePartitionAsWithNativeProducers() {
        var random = new Random(5);
        for (int length = 0; length < 200; length++) {
            byte[] key = new byte[length];
            random.nextBytes(key);
            assertThat(Murmur2.partition(key, 6))
                    .isEqualTo(BuiltInPartitioner.partitionForKey(key, 6));
        }
    }
}

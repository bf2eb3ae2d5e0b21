package io.taffrail.gateway.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.MemoryHistory;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyPartitionsTest {

    private static final UUID ID = new UUID(1, 2);

    private final MemoryCluster cluster = new MemoryCluster();
    private final MemoryHistory history = cluster.history();
    private final KeyPartitions partitions =
            new KeyPartitions(cluster.linked().history(), KnownSchemas.NONE);

    @AfterEach
    void close() {
        cluster.close();
    }

    /** The hashes are those of librdkafka's own test of its partitioners. */
    @Test
    void bothClientPartitionersAreConsidered() {
        byte[] key = "hejsan".getBytes(StandardCharsets.UTF_8);
        int ofLibrdkafka = (int) (0xd077037eL % 17);
        assertThat(KeyPartitions.ofCounts(key, List.of(17)))
                .containsExactlyInAnyOrderElementsOf(
                        Set.of(ofLibrdkafka, Murmur2.partition(key, 17)));
    }

    @Test
    void anIntegerKeyIncludesThePartitionsOfKafkasNumberSerializers() {
        created(ID, 50);
        byte[] asInt = {0, 0, 0, 42};
        byte[] asLong = {0, 0, 0, 0, 0, 0, 0, 42};
        assertThat(partitions.of(orders(50), "42"))
                .contains(Murmur2.partition(asInt, 50), Murmur2.partition(asLong, 50))
                .containsAll(
                        KeyPartitions.ofCounts("42".getBytes(StandardCharsets.UTF_8), List.of(50)));
    }

    @Test
    void theKeysPartitionsBeforeAnIncreaseAreIncluded() {
        created(ID, 3);
        history.add("TOPIC_CREATED", "TOPIC", "orders-eu", null, null, facts(ID, 7));
        history.add("PARTITIONS_ADDED", "TOPIC", "orders", null, count(3), count(8));
        assertThat(partitions.of(orders(8), "hejsan"))
                .isEqualTo(
                        KeyPartitions.ofCounts(
                                "hejsan".getBytes(StandardCharsets.UTF_8), List.of(3, 8)));
    }

    @Test
    void allPartitionsAreReadWhenTheHistoryIsUnknown() {
        assertThat(partitions.of(orders(5), "k")).hasSize(5);
        history.add("PARTITIONS_ADDED", "TOPIC", "orders", null, count(3), count(5));
        assertThat(partitions.of(orders(5), "k")).hasSize(5);
        created(ID, 4);
        assertThat(partitions.of(orders(5), "k")).hasSize(5);
        created(new UUID(3, 4), 5);
        assertThat(partitions.of(orders(5), "k")).hasSize(5);
    }

    private void created(UUID id, int count) {
        history.add("TOPIC_CREATED", "TOPIC", "orders", null, null, facts(id, count));
    }

    private static String facts(UUID id, int count) {
        return "{\"topicId\":\"" + id + "\",\"partitions\":" + count + "}";
    }

    private static String count(int count) {
        return "{\"partitions\":" + count + "}";
    }

    private static TopicImage orders(int count) {
        return new TopicImage(
                ID,
                "orders",
                false,
                IntStream.range(0, count)
                        .mapToObj(i -> PartitionImage.created(i, List.of(1), List.of(1)))
                        .toList());
    }
}

package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterSizeTest {

    private final ClusterSize size = new ClusterSize(10);
    private final Given given = Given.brokers(1);

    @BeforeEach
    void createATopicOfEight() {
        given.when(topic("orders", 8));
    }

    @Test
    void aTopicMayReachThePartitionLimitButNotExceedIt() {
        assertThat(size.rejection(given.image, topic("more", 2), 0)).isEmpty();
        assertThat(size.rejection(given.image, topic("more", 3), 0))
                .hasValueSatisfying(rejected -> {
                    assertThat(rejected.rejected().reason()).isEqualTo(ErrorCode.POLICY_VIOLATION);
                    assertThat(rejected.rejected().message())
                            .contains("has 8 partitions", "3 more", "limit of 10", "TAFFRAIL_HEAP");
                });
    }

    @Test
    void partitionsInFlightCountToo() {
        assertThat(size.rejection(given.image, topic("more", 2), 1)).isPresent();
    }

    @Test
    void addingPartitionsCountsOnlyTheNewOnes() {
        assertThat(size.rejection(given.image, new CreatePartitions("orders", 10, List.of()), 0))
                .isEmpty();
        assertThat(size.rejection(given.image, new CreatePartitions("orders", 11, List.of()), 0))
                .isPresent();
    }

    @Test
    void aClusterAboveTheLimitCanStillShrink() {
        var delete = new DeleteTopic(given.image.topic("orders").id());

        assertThat(new ClusterSize(1).rejection(given.image, delete, 0)).isEmpty();
    }

    private static CreateTopic topic(String name, int partitions) {
        return new CreateTopic(name, partitions, 1, List.of(), Map.of());
    }
}

package io.taffrail.broker.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CatchUpStateTest {

    private final CatchUpState catchingUp = new CatchUpState();

    @Test
    void aBrokerIsNotReadyUntilAllItsReplicasAreInSync() {
        assertThat(catchingUp.remaining(isr(List.of(1)), 2)).isEqualTo(1);
        assertThat(catchingUp.remaining(isr(List.of(1, 2)), 2)).isZero();
    }

    @Test
    void aBrokerThatFallsBehindLaterStaysInService() {
        assertThat(catchingUp.remaining(isr(List.of(1, 2)), 2)).isZero();
        assertThat(catchingUp.remaining(isr(List.of(1)), 2)).isZero();
    }

    @Test
    void partitionsWithoutALocalReplicaAreIgnored() {
        assertThat(catchingUp.remaining(isr(List.of(1)), 3)).isZero();
    }

    private static MetadataImage isr(List<Integer> isr) {
        var partition = PartitionImage.created(0, List.of(1, 2), isr);
        return MetadataImage.EMPTY.evolve(
                new TopicCreated(
                        new TopicImage(new UUID(0, 1), "orders", false, List.of(partition))),
                1);
    }
}

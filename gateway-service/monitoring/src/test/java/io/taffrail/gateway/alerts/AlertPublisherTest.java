package io.taffrail.gateway.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A publisher that misses a period in which another gateway has published. */
class AlertPublisherTest {

    private static final TopicPartition ALERTS = new TopicPartition("alerts", 0);
    private static final Alert DOWN =
            new Alert("down/1", "broker_down", Alert.WARNING, "1", "summary", "effect", "advice");

    private final MemoryCluster cluster = new MemoryCluster();

    @BeforeEach
    void createTopic() {
        cluster.addTopic(ALERTS.topic(), 1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void itResolvesTheAlertsThatFiredWhileItWasPaused() {
        AlertPublisher paused = publisherThatSees();
        assertThat(paused.check()).isNull();

        assertThat(publisherThatSees(DOWN).check()).isNull();
        assertThat(cluster.endOffset(ALERTS)).isEqualTo(1);

        await().until(() -> paused.check() == null && cluster.endOffset(ALERTS) == 2);
        assertThat(publisherThatSees().check()).isNull();
        assertThat(cluster.endOffset(ALERTS)).as("nothing is left to resolve").isEqualTo(2);
    }

    @Test
    void itFiresAnAlertAgainThatWasResolvedWhileItWasPaused() {
        AlertPublisher paused = publisherThatSees(DOWN);
        assertThat(paused.check()).isNull();

        assertThat(publisherThatSees().check()).isNull();
        assertThat(cluster.endOffset(ALERTS)).isEqualTo(2);

        await().until(() -> paused.check() == null && cluster.endOffset(ALERTS) == 3);
        assertThat(publisherThatSees(DOWN).check()).isNull();
        assertThat(cluster.endOffset(ALERTS)).as("the alert is firing").isEqualTo(3);
    }

    @Test
    void aPublisherWithoutAControllerDoesNotReverseItsSuccessor() {
        AlertPublisher isolated = publisher(withoutController(), DOWN);
        AlertPublisher successor = publisherThatSees();
        assertThat(isolated.check()).isNull();

        for (int i = 0; i < 20; i++) {
            assertThat(successor.check()).isNull();
            assertThat(isolated.check()).isNull();
            assertThat(cluster.endOffset(ALERTS)).isEqualTo(2);
        }
    }

    private ClusterMetadata withoutController() {
        MetadataImage last = cluster.image();
        return new ClusterMetadata() {
            @Override
            public MetadataImage image() {
                return last;
            }

            @Override
            public void listen(Consumer<MetadataImage> listener) {}

            @Override
            public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long ms) {
                return CompletableFuture.completedFuture(wanted.test(last));
            }
        };
    }

    private AlertPublisher publisherThatSees(Alert... present) {
        return publisher(cluster, present);
    }

    private AlertPublisher publisher(ClusterMetadata metadata, Alert... present) {
        return new AlertPublisher(
                NodeRole.FIRST_GATEWAY_ID,
                ALERTS.topic(),
                0,
                new AlertPublisher.Cluster(metadata, cluster, cluster, cluster),
                () -> new Observation(List.of(present), _ -> true),
                Clock.system());
    }
}

package io.taffrail.gateway.alerts;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.protocol.wire.QueueProblemsResponse;
import io.taffrail.protocol.wire.QueueProblemsResponse.QueueName;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test begins after a first selection, which has both queues. */
class QueueSelectionTest {

    private static final QueueName MAILERS = new QueueName("mails", "mailers");
    private static final QueueName PRINTERS = new QueueName("pages", "printers");

    private final MemoryCluster cluster = new MemoryCluster();
    private CallResult<QueueProblemsResponse> problems =
            CallResult.of(new QueueProblemsResponse(List.of()));
    private final QueueSelection selection =
            new QueueSelection(
                    cluster::image,
                    _ -> completedFuture(problems),
                    () ->
                            completedFuture(
                                    CallResult.of(List.of(listed(MAILERS), listed(PRINTERS)))));

    @BeforeEach
    void selectOnce() {
        for (QueueName queue : List.of(MAILERS, PRINTERS)) {
            cluster.addTopic(queue.topic(), 1);
            cluster.apply(
                    new ConfigChanged(
                            TopicQueues.existing(queue.topic()),
                            TopicQueues.key(queue.group()),
                            "earliest"));
        }
        assertThat(next(Set.of())).containsExactlyInAnyOrder(MAILERS, PRINTERS);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aQuietQueueIsSelectedOnceItsBrokerReportsAProblem() {
        assertThat(next(Set.of())).isEmpty();
        problems = CallResult.of(new QueueProblemsResponse(List.of(MAILERS)));
        assertThat(next(Set.of())).containsExactly(MAILERS);
    }

    @Test
    void aThresholdOrAnUnresolvedAlertSelectsAQueue() {
        assertThat(next(Set.of(), "printers=1m")).containsExactly(PRINTERS);
        assertThat(next(Set.of(MAILERS))).containsExactly(MAILERS);
    }

    @Test
    void queuesAreSelectedWhenTheyLoseTheirLeader() {
        cluster.killBroker(cluster.image().partition(MAILERS.topic(), 0).leader());
        assertThat(next(Set.of())).contains(MAILERS);
    }

    @Test
    void everyQueueIsSelectedWhileABrokerDoesNotRespond() {
        problems = CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "silent");
        assertThat(next(Set.of())).containsExactlyInAnyOrder(MAILERS, PRINTERS);
    }

    private Collection<QueueName> next(Set<QueueName> unresolved, String... thresholds) {
        return selection
                .next(LagThresholds.parse(List.of(thresholds)), unresolved)
                .fold(
                        selected -> selected,
                        why -> {
                            throw new AssertionError(why);
                        });
    }

    private static WorkQueue.Listed listed(QueueName queue) {
        return new WorkQueue.Listed(queue.topic(), queue.group(), false);
    }
}

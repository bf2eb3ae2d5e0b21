package io.taffrail.gateway.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A conditional write applies only to the topic that its sender has read. */
class ConditionalProducerTest {

    private static final TopicPartition PRICES = new TopicPartition("prices", 0);
    private static final byte[] KEY = {'a'};

    private final MemoryCluster cluster = MemoryCluster.inVirtualTime(Clock.system());

    @BeforeEach
    void start() {
        cluster.addTopic(PRICES.topic(), 1);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aRetryDoesNotReachARecreatedTopic() {
        UUID first = cluster.image().topic(PRICES.topic()).id();
        CallResult<AppendOutcome> response =
                send((partition, batch, condition, timeoutMs) -> {
                    if (cluster.image().topic(first) == null) {
                        return cluster.appendIf(partition, batch, condition, timeoutMs);
                    }
                    cluster.deleteTopic(PRICES.topic()).join();
                    cluster.addTopic(PRICES.topic(), 1);
                    return CompletableFuture.completedFuture(
                            CallResult.failure(ErrorCode.NOT_LEADER_OR_FOLLOWER, "deleted"));
                });

        assertThat(response.<ErrorCode>fold(_ -> null, Rejection::reason))
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(cluster.endOffset(PRICES)).isZero();
    }

    @Test
    void theConditionNamesTheTopicById() {
        List<UUID> sent = new ArrayList<>();
        ConditionalWriter writer =
                (partition, batch, condition, timeoutMs) -> {
                    sent.add(condition.topicId());
                    return cluster.appendIf(partition, batch, condition, timeoutMs);
                };
        send(writer);

        assertThat(sent).containsExactly(cluster.image().topic(PRICES.topic()).id());
    }

    private CallResult<AppendOutcome> send(ConditionalWriter writer) {
        var limits = new ProducerLimits(1 << 20, 1_000, 5_000);
        return new ConditionalProducer(
                        writer, cluster, cluster, limits, Clock.system(), Scheduler.SYSTEM)
                .send(
                        CallerAccess.unlimited(),
                        cluster.image().topic(PRICES.topic()),
                        RecordForm.PLAIN,
                        new NewRecord(KEY, KEY, List.of(), 0, 5),
                        1_000,
                        new AppendCondition(KEY, -1, 0, false))
                .join();
    }
}

package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.ShardPorts;
import io.taffrail.gateway.coordinator.ShardRuntime;
import io.taffrail.gateway.coordinator.markers.MarkerDelivery;
import io.taffrail.gateway.coordinator.transaction.MarkersDue;
import io.taffrail.gateway.coordinator.transaction.TransactionMachine;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Done;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Marked;
import io.taffrail.gateway.coordinator.transaction.TransactionSettings;
import io.taffrail.gateway.coordinator.transaction.TransactionWritten;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TransactionMarkers;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorShards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The transaction coordinator of this gateway, which runs the partitions of {@code
 * __transaction_state} that the gateway owns.
 */
public final class TransactionCoordinator implements TransactionShards, AutoCloseable {

    private static final String TOPIC = CoordinatedTopics.TRANSACTION_STATE;

    private final ShardPorts ports;
    private final Map<String, String> properties;
    private final ShardRuntime<TransactionRequest<?>, TransactionWritten> runtime;
    private volatile TransactionSettings settings = TransactionSettings.DEFAULT;
    private volatile int batchBytesMax = Integer.MAX_VALUE;

    /**
     * @param properties local settings under Kafka's names, which apply unless the cluster
     * overrides them
     */
    public TransactionCoordinator(
            ShardPorts ports, TransactionMarkers markers, Map<String, String> properties) {
        this.ports = ports;
        this.properties = Map.copyOf(properties);
        this.runtime =
                new ShardRuntime<>(
                        ports,
                        TOPIC,
                        () -> new TransactionMachine(() -> settings),
                        new TransactionRecords(),
                        () -> batchBytesMax,
                        new MarkerDelivery(ports, markers, this::tellOfMarkers));
    }

    /**
     * Loads the partitions that the controller has assigned to this gateway, and unloads the
     * others.
     */
    public void follow(MetadataImage image) {
        var configs = new EffectiveConfigs(image, ports.nodeId(), properties);
        settings = TransactionSettings.of(configs);
        batchBytesMax = configs.topicInt(TOPIC, TopicConfigs.MAX_MESSAGE_BYTES);
        runtime.follow(image);
    }

    private CompletableFuture<Boolean> tellOfMarkers(int shard, MarkersDue done) {
        var answer = new CompletableFuture<Answer<Done>>();
        var marked = new Marked(done.transactionalId(), done);
        runtime.submit(shard, Call.of(marked, answer));
        return answer.thenApply(told -> told instanceof Answer.Given<Done>);
    }

    @Override
    public <R> CompletableFuture<Answer<R>> ask(TransactionRequest<R> request) {
        TopicImage topic = ports.image().get().topic(TOPIC);
        if (topic == null) {
            return CompletableFuture.completedFuture(
                    Answer.refused(
                            ErrorCode.NOT_COORDINATOR,
                            "no transactions exist yet: find the coordinator first"));
        }
        var answer = new CompletableFuture<Answer<R>>();
        runtime.submit(
                CoordinatorShards.shardOf(request.transactionalId(), topic.partitions().size()),
                Call.of(request, answer));
        return answer;
    }

    @Override
    public <R> CompletableFuture<List<Answer<R>>> askAll(TransactionRequest<R> request) {
        return runtime.owned()
                .thenCompose(shards -> {
                    var answers = new ArrayList<CompletableFuture<Answer<R>>>();
                    for (int shard : shards) {
                        var answer = new CompletableFuture<Answer<R>>();
                        runtime.submit(shard, Call.of(request, answer));
                        answers.add(answer);
                    }
                    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                            .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
                });
    }

    /** Stops its thread. Later requests get no response. */
    @Override
    public void close() {
        ports.loop().close();
    }
}

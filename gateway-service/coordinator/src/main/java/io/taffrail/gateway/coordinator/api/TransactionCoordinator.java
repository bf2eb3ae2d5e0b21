package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TransactionMarkers;
import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.CoordinatorPorts;
import io.taffrail.gateway.coordinator.CoordinatorRuntime;
import io.taffrail.gateway.coordinator.markers.MarkerDelivery;
import io.taffrail.gateway.coordinator.transaction.MarkersDue;
import io.taffrail.gateway.coordinator.transaction.TransactionMachine;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Done;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Marked;
import io.taffrail.gateway.coordinator.transaction.TransactionSettings;
import io.taffrail.gateway.coordinator.transaction.TransactionWritten;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The transaction coordinator of this gateway, which runs the partitions of {@code
 * __transaction_state} that the gateway owns.
 */
public final class TransactionCoordinator implements TransactionRequestRouter, AutoCloseable {

    private static final String TOPIC = CoordinatedTopics.TRANSACTION_STATE;

    private final CoordinatorPorts ports;
    private final Map<String, String> properties;
    private final CoordinatorRuntime<TransactionRequest<?>, TransactionWritten> runtime;
    private volatile TransactionSettings settings = TransactionSettings.DEFAULT;
    private volatile int batchBytesMax = Integer.MAX_VALUE;

    /**
     * @param properties local settings under Kafka's names, which apply unless the cluster
     *     overrides them
     */
    public TransactionCoordinator(
            CoordinatorPorts ports, TransactionMarkers markers, Map<String, String> properties) {
        this.ports = ports;
        this.properties = Map.copyOf(properties);
        this.runtime =
                new CoordinatorRuntime<>(
                        ports,
                        TOPIC,
                        () -> new TransactionMachine(() -> settings),
                        new TransactionRecords(),
                        () -> batchBytesMax,
                        new MarkerDelivery(ports, markers, this::onMarkersWritten));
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

    private CompletableFuture<Boolean> onMarkersWritten(int coordinatorPartition, MarkersDue done) {
        var response = new CompletableFuture<CallResult<Done>>();
        var marked = new Marked(done.transactionalId(), done);
        runtime.submit(coordinatorPartition, Call.of(marked, response));
        return response.thenApply(result -> result instanceof CallResult.Success<Done>);
    }

    @Override
    public <R> CompletableFuture<CallResult<R>> submit(TransactionRequest<R> request) {
        TopicImage topic = ports.image().get().topic(TOPIC);
        if (topic == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.NOT_COORDINATOR,
                            "no transactions exist yet: find the coordinator first"));
        }
        var response = new CompletableFuture<CallResult<R>>();
        runtime.submit(
                CoordinatorPartitioner.partitionOf(
                        request.transactionalId(), topic.partitions().size()),
                Call.of(request, response));
        return response;
    }

    @Override
    public <R> CompletableFuture<List<CallResult<R>>> submitToAll(TransactionRequest<R> request) {
        return runtime.owned()
                .thenCompose(coordinatorPartitions -> {
                    var responses = new ArrayList<CompletableFuture<CallResult<R>>>();
                    for (int coordinatorPartition : coordinatorPartitions) {
                        var response = new CompletableFuture<CallResult<R>>();
                        runtime.submit(coordinatorPartition, Call.of(request, response));
                        responses.add(response);
                    }
                    return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                            .thenApply(
                                    _ -> responses.stream().map(CompletableFuture::join).toList());
                });
    }

    /** Stops its thread. Later requests get no response. */
    @Override
    public void close() {
        ports.loop().close();
    }
}

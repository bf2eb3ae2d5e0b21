package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.ValidateOnly;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Sends cluster changes to the active controller. */
public final class WireAdmin implements ClusterAdmin {

    private static final byte TOPIC_RESOURCE = 2;
    private static final byte BROKER_RESOURCE = 4;
    private static final byte GROUP_RESOURCE = 32;
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    private final ControllerCalls controller;
    private final ControllerCalls asGateway;
    private final int nodeId;
    private final FreeProducerIds ids;

    /**
     * @param asGateway requests producer ids, which belong to the gateway regardless of the user
     */
    WireAdmin(NodeRequests requests, NodeRequests asGateway, int nodeId, FreeProducerIds ids) {
        this.controller = new ControllerCalls(requests);
        this.asGateway = new ControllerCalls(asGateway);
        this.nodeId = nodeId;
        this.ids = ids;
    }

    @Override
    public CompletableFuture<CallResult<Done>> createTopic(NewTopic topic, boolean validateOnly) {
        var creatable =
                new CreateTopicsRequestData.CreatableTopic()
                        .setName(topic.name())
                        .setNumPartitions(
                                topic.assignments().isEmpty() ? topic.partitionCount() : -1)
                        .setReplicationFactor(
                                topic.assignments().isEmpty() ? topic.replicationFactor() : -1);
        topic.assignments()
                .forEach((partition, replicas) ->
                        creatable
                                .assignments()
                                .add(
                                        new CreateTopicsRequestData.CreatableReplicaAssignment()
                                                .setPartitionIndex(partition)
                                                .setBrokerIds(replicas)));
        topic.configs()
                .forEach((name, value) ->
                        creatable
                                .configs()
                                .add(
                                        new CreateTopicsRequestData.CreatableTopicConfig()
                                                .setName(name)
                                                .setValue(value)));
        var request =
                new CreateTopicsRequestData()
                        .setTimeoutMs(ControllerCalls.TIMEOUT_MS)
                        .setValidateOnly(validateOnly);
        request.topics().add(creatable);
        return controller.send(
                request,
                CreateTopicsResponseData.class,
                response -> {
                    var result = response.topics().iterator().next();
                    return ControllerCalls.done(
                            result.errorCode(), result.errorMessage(), topic.name());
                });
    }

    @Override
    public CompletableFuture<CallResult<Done>> deleteTopic(TopicImage topic, boolean validateOnly) {
        var id =
                new Uuid(topic.id().getMostSignificantBits(), topic.id().getLeastSignificantBits());
        var state = new DeleteTopicsRequestData.DeleteTopicState().setTopicId(id);
        var request =
                new DeleteTopicsRequestData()
                        .setTimeoutMs(ControllerCalls.TIMEOUT_MS)
                        .setTopics(List.of(state));
        return controller.send(
                ValidateOnly.in(request, validateOnly),
                DeleteTopicsResponseData.class,
                response -> {
                    var result = response.responses().iterator().next();
                    return ControllerCalls.done(
                            result.errorCode(), result.errorMessage(), topic.name());
                });
    }

    @Override
    public CompletableFuture<CallResult<Done>> createPartitions(
            String topic, int totalCount, boolean validateOnly) {
        var request =
                new CreatePartitionsRequestData()
                        .setTimeoutMs(ControllerCalls.TIMEOUT_MS)
                        .setValidateOnly(validateOnly);
        request.topics()
                .add(
                        new CreatePartitionsRequestData.CreatePartitionsTopic()
                                .setName(topic)
                                .setCount(totalCount)
                                .setAssignments(null));
        return controller.send(
                request,
                CreatePartitionsResponseData.class,
                response -> {
                    var result = response.results().getFirst();
                    return ControllerCalls.done(result.errorCode(), result.errorMessage(), topic);
                });
    }

    @Override
    public CompletableFuture<CallResult<Done>> alterConfigs(
            ConfigResource resource, List<ConfigChange> changes, boolean validateOnly) {
        var altered =
                new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(
                                switch (resource.type()) {
                                    case TOPIC -> TOPIC_RESOURCE;
                                    case BROKER -> BROKER_RESOURCE;
                                    case GROUP -> GROUP_RESOURCE;
                                    case CONTROLLER ->
                                            throw new IllegalArgumentException(
                                                    resource
                                                            + " must be edited directly and cannot be changed by a request");
                                })
                        .setResourceName(resource.name());
        for (ConfigChange change : changes) {
            altered.configs()
                    .add(
                            new IncrementalAlterConfigsRequestData.AlterableConfig()
                                    .setName(change.name())
                                    .setValue(change.value())
                                    .setConfigOperation(
                                            switch (change.edit()) {
                                                case SET -> change.value() == null ? DELETE : SET;
                                                case APPEND -> APPEND;
                                                case SUBTRACT -> SUBTRACT;
                                            }));
        }
        var request = new IncrementalAlterConfigsRequestData().setValidateOnly(validateOnly);
        request.resources().add(altered);
        return controller.send(
                request,
                IncrementalAlterConfigsResponseData.class,
                response -> {
                    var result = response.responses().getFirst();
                    return ControllerCalls.done(
                            result.errorCode(), result.errorMessage(), resource.toString());
                });
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> newProducerId() {
        Long kept = ids.take();
        if (kept != null) {
            return CompletableFuture.completedFuture(
                    CallResult.of(new ProducerIdentity(kept, (short) 0)));
        }
        var request =
                new AllocateProducerIdsRequestData()
                        .setBrokerId(nodeId)
                        .setBrokerEpoch(asGateway.nodeEpoch());
        return asGateway.send(request, AllocateProducerIdsResponseData.class, this::allocated);
    }

    private CallResult<ProducerIdentity> allocated(AllocateProducerIdsResponseData response) {
        if (response.errorCode() == Errors.STALE_BROKER_EPOCH.code()
                || response.errorCode() == Errors.BROKER_ID_NOT_REGISTERED.code()) {
            return CallResult.failure(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "gateway " + nodeId + " is registering with the controller: retry");
        }
        if (CallErrors.isError(response.errorCode())) {
            return CallErrors.of(response.errorCode(), null, "requesting a producer id");
        }
        long first = ids.refill(response.producerIdStart(), response.producerIdLen());
        return CallResult.of(new ProducerIdentity(first, (short) 0));
    }
}

package io.taffrail.protocol.api;

import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * FindCoordinator 0–6 (KIP-699 batched keys, KIP-890 and KIP-932 key types). Any node responds from
 * its metadata image. The first request creates the topic in which the coordinators store their
 * state.
 */
public final class FindCoordinatorHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.FIND_COORDINATOR, 0, 6);
    private static final int FIRST_BATCHED_VERSION = 4;
    private static final int FIRST_VERSION_WITH_MESSAGE = 1;

    private final Supplier<MetadataImage> images;
    private final TopicCreation creation;
    private final ConcurrentMap<String, CompletableFuture<Void>> creating =
            new ConcurrentHashMap<>();

    public FindCoordinatorHandler(Supplier<MetadataImage> images, TopicCreation creation) {
        this.images = images;
        this.creation = creation;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(FindCoordinatorRequestData.class);
        String topic = topicOf(request.keyType());
        Runnable response =
                () ->
                        exchange.respond(
                                buildResponse(
                                        exchange.version(),
                                        request,
                                        images.get(),
                                        exchange.listener()));
        if (topic == null || images.get().topic(topic) != null) {
            response.run();
        } else {
            createTopic(topic).whenComplete((done, failure) -> response.run());
        }
    }

    /** The state topic of that type of coordinator; null if the type is not available. */
    private static @Nullable String topicOf(byte kind) {
        return switch (kind) {
            case CoordinatorPartitioner.GROUP -> CoordinatedTopics.CONSUMER_OFFSETS;
            case CoordinatorPartitioner.TRANSACTION -> CoordinatedTopics.TRANSACTION_STATE;
            default -> null;
        };
    }

    /**
     * Concurrent requests share one creation, because all clients of a new cluster arrive at once.
     */
    private CompletableFuture<Void> createTopic(String topic) {
        var created = new CompletableFuture<Void>();
        CompletableFuture<Void> inProgress = creating.putIfAbsent(topic, created);
        if (inProgress != null) {
            return inProgress;
        }
        creation.create(List.of(topic))
                .whenComplete((done, failure) -> {
                    creating.remove(topic);
                    created.complete(null);
                });
        return created;
    }

    static FindCoordinatorResponseData buildResponse(
            short version,
            FindCoordinatorRequestData request,
            MetadataImage image,
            String listener) {
        var response = new FindCoordinatorResponseData();
        if (version < FIRST_BATCHED_VERSION) {
            Coordinator only =
                    coordinator(version, image, request.keyType(), request.key(), listener);
            return response.setErrorCode(only.errorCode())
                    .setErrorMessage(only.errorMessage())
                    .setNodeId(only.nodeId())
                    .setHost(only.host())
                    .setPort(only.port());
        }
        for (String key : request.coordinatorKeys()) {
            response.coordinators()
                    .add(coordinator(version, image, request.keyType(), key, listener));
        }
        return response;
    }

    private static Coordinator coordinator(
            short version, MetadataImage image, byte kind, String key, String listener) {
        var response = new Coordinator().setKey(key);
        return switch (CoordinatorLookup.of(image, kind, key, listener)) {
            case CoordinatorLookup.Found found ->
                    response.setErrorMessage(successMessage(version))
                            .setNodeId(found.nodeId())
                            .setHost(found.endpoint().host())
                            .setPort(found.endpoint().port());
            case CoordinatorLookup.NotFound notFound ->
                    response.setErrorCode(ErrorTable.code(notFound.rejection().reason()))
                            .setErrorMessage(notFound.rejection().message())
                            .setNodeId(-1)
                            .setHost("")
                            .setPort(-1);
        };
    }

    /** The same message as Kafka's, for clients that print it. */
    private static String successMessage(short version) {
        return version >= FIRST_VERSION_WITH_MESSAGE && version < FIRST_BATCHED_VERSION
                ? Errors.NONE.message()
                : "";
    }
}

package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** This node's view of the cluster metadata, with change notifications. */
public interface ClusterMetadata {

    MetadataImage image();

    /**
     * The image, for callers that report it to clients. Fails until a controller has responded,
     * because the empty image would look like an empty cluster.
     */
    default CallResult<MetadataImage> known() {
        MetadataImage image = image();
        return image.clusterId().isEmpty()
                ? CallResult.failure(
                        ErrorCode.NETWORK_EXCEPTION,
                        "this gateway has no cluster metadata yet, because no controller has responded: check that"
                                + " one is running at taffrail.gateway.controllers")
                : CallResult.of(image);
    }

    /** The topic with that name, or an error. */
    default CallResult<TopicImage> topic(String name) {
        return switch (known()) {
            case CallResult.Failure<MetadataImage> rejected ->
                    CallResult.failure(rejected.rejected());
            case CallResult.Success<MetadataImage> given -> {
                TopicImage topic = given.value().topic(name);
                yield topic == null
                        ? CallResult.failure(
                                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                "topic "
                                        + name
                                        + " does not exist: create it, or list the topics at /topics")
                        : CallResult.of(topic);
            }
        };
    }

    /** Calls the listener with every new image, on the link's thread, which must not be blocked. */
    void listen(Consumer<MetadataImage> listener);

    /**
     * Completes with true once the image satisfies the predicate, or with false after the timeout.
     */
    CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs);

    /**
     * Completes with true once the image has every change that was committed before the call, or
     * with false if no controller confirms that.
     */
    default CompletableFuture<Boolean> refresh() {
        return CompletableFuture.completedFuture(false);
    }
}

package io.taffrail.gateway.link;

import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The cluster's metadata as this node knows it, and word when it knows more. */
public interface ClusterMetadata {

    MetadataImage image();

    /**
     * The same for who tells others of it. Before a controller has answered, the image is empty,
     * and would be taken for a cluster that has nothing.
     */
    default Answer<MetadataImage> known() {
        MetadataImage image = image();
        return image.clusterId().isEmpty()
                ? Answer.refused(
                        Rejection.NETWORK_EXCEPTION,
                        "this gateway has no cluster metadata yet, because no controller has responded: check that"
                                + " one is running at taffrail.gateway.controllers")
                : Answer.of(image);
    }

    /** The topic of that name, or why there is none. */
    default Answer<TopicImage> topic(String name) {
        return switch (known()) {
            case Answer.Refused<MetadataImage> refused -> Answer.refused(refused.rejected());
            case Answer.Given<MetadataImage> given -> {
                TopicImage topic = given.value().topic(name);
                yield topic == null
                        ? Answer.refused(
                                Rejection.UNKNOWN_TOPIC_OR_PARTITION,
                                "topic "
                                        + name
                                        + " does not exist: create it, or list the topics at /topics")
                        : Answer.of(topic);
            }
        };
    }

    /** Calls with every new image, on the link's thread, which must not be held up. */
    void listen(Consumer<MetadataImage> listener);

    /** Completes with true once the image is as wanted, or with false after the time. */
    CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs);
}

package io.taffrail.protocol.link;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.wire.FollowMetadataResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests the metadata from each controller in turn, before a node registers. */
final class ClusterDiscovery {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiscovery.class);

    /** Each request adds an entry to the metadata log. */
    private static final long RAISE_RETRY_MS = 1_000;

    private final Loop loop;
    private final ControllerRotation rotation;
    private final FollowedImage followed;
    private final long retryMs;
    private final Supplier<CompletableFuture<FollowMetadataResponse>> request;
    private final BooleanSupplier isClosed;
    private final RetryNotices notices = new RetryNotices();
    private final CompletableFuture<String> discovered = new CompletableFuture<>();
    private int attempt;
    private boolean hasReportedLevel;

    ClusterDiscovery(
            Loop loop,
            ControllerRotation rotation,
            FollowedImage followed,
            long retryMs,
            Supplier<CompletableFuture<FollowMetadataResponse>> request,
            BooleanSupplier isClosed) {
        this.loop = loop;
        this.rotation = rotation;
        this.followed = followed;
        this.retryMs = retryMs;
        this.request = request;
        this.isClosed = isClosed;
    }

    /** Completes on the loop with the cluster id. */
    CompletableFuture<String> begin() {
        loop.execute(this::attempt);
        return discovered;
    }

    private void attempt() {
        if (!isClosed.getAsBoolean()) {
            attempt++;
            rotation.begin();
            request.get()
                    .whenComplete((response, failure) ->
                            loop.execute(() -> onResponse(response, failure)));
        }
    }

    private void onResponse(
            @Nullable FollowMetadataResponse response, @Nullable Throwable failure) {
        if (isClosed.getAsBoolean()) {
            return;
        }
        if (response != null && response.errorCode() == Errors.NONE.code()) {
            MetadataImage image = response.image();
            if (image.rulesLevel() >= RulesLevels.SUPPORTED.min()) {
                followed.advanceTo(image);
            } else if (!image.clusterId().isEmpty()) {
                awaitRaise(image);
                return;
            }
        }
        if (followed.current().clusterId().isEmpty()) {
            // A controller that started together with this node takes a little longer to be ready.
            LOG.debug("controller {} does not have a cluster id yet", rotation.current(), failure);
            notices.onUnknown(
                    attempt,
                    rotation.current(),
                    RegistrationMessages.whyUnknown(response, failure),
                    retryMs);
            rotation.advance();
            loop.schedule(retryMs, this::attempt);
        } else {
            discovered.complete(followed.current().clusterId());
        }
    }

    /** No other code of a broker or gateway sees a lower level, or needs to check for one. */
    private void awaitRaise(MetadataImage image) {
        if (!hasReportedLevel) {
            hasReportedLevel = true;
            LOG.warn("this node is waiting, because {}", RulesLevels.describeTooLow(image));
        }
        loop.schedule(RAISE_RETRY_MS, this::attempt);
    }
}

package io.taffrail.protocol.link;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.Rollback;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.wire.FollowMetadataResponse;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** Detects a controller that was restored from an older copy while the node was disconnected. */
final class RollbackCheck {

    private RollbackCheck() {}

    /**
     * Calls at most one of the three callbacks, on the loop.
     *
     * @param known the node's image before it requested the full metadata
     */
    static void run(
            MetadataImage known,
            CompletableFuture<FollowMetadataResponse> whole,
            Loop loop,
            BooleanSupplier isAbandoned,
            Consumer<MetadataImage> onCurrent,
            Consumer<String> onRetry,
            Consumer<String> onOlder) {
        whole.whenComplete((response, _) ->
                loop.execute(() -> {
                    if (isAbandoned.getAsBoolean()) {
                        return;
                    }
                    if (response == null || response.errorCode() != Errors.NONE.code()) {
                        onRetry.accept("did not return its metadata");
                        return;
                    }
                    MetadataImage current = response.image();
                    String missing = Rollback.between(known, current);
                    if (missing != null) {
                        onOlder.accept(
                                "The controller's metadata is older than this node's: it lacks %s. Restore the newest copy of the controller's directory, then restart this node (docs/guides/recover-controllers.md)."
                                        .formatted(missing));
                    } else if (current.appliedIndex() < known.appliedIndex()) {
                        // Nothing is lost, but the node would skip the next entries. Each attempt
                        // adds one.
                        onRetry.accept("has not reached entry " + known.appliedIndex() + " yet");
                    } else {
                        onCurrent.accept(current);
                    }
                }));
    }
}

package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a Taffrail source has beyond Kafka's public APIs. Only a super user can read it, as for a
 * backup. Thread-safe.
 */
final class Primary {

    /** The source logs each denial. */
    private static final long DENIED_FOR_MS = 30_000;

    private final PublicCluster source;
    private final Router router;
    private final Run run;
    private volatile long deniedUntilMs = Long.MIN_VALUE;

    Primary(PublicCluster source, Router router, Run run) {
        this.source = source;
        this.router = router;
        this.run = run;
    }

    Router router() {
        return router;
    }

    /** The source's current metadata. Null if it is Kafka, or if it denies the access. */
    @Nullable MetadataImage read() throws IOException {
        if (!source.isTaffrail() || isDenied()) {
            return null;
        }
        Router.Metadata metadata = router.refreshIfAllowed();
        if (metadata == null) {
            deniedUntilMs = run.stopwatchMs() + DENIED_FOR_MS;
            return null;
        }
        return metadata.image();
    }

    private boolean isDenied() {
        return run.stopwatchMs() < deniedUntilMs;
    }

    /** Call it after {@link #read} has returned null. A Kafka source has no obstacle. */
    void reportObstacle(Consumer<String> problems) throws IOException {
        if (source.isTaffrail()) {
            problems.accept(
                    "Users, API keys, webhooks, idempotency keys and erasures are not copied, and queues only with their start offsets. Make the mirror's user a super user of the source, or accept that with --without-users.");
        }
    }
}

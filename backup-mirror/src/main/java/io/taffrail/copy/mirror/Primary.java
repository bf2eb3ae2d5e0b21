package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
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
    private final Router target;
    private final Run run;
    private volatile long deniedUntilMs = Long.MIN_VALUE;

    Primary(PublicCluster source, Router router, Router target, Run run) {
        this.source = source;
        this.router = router;
        this.target = target;
        this.run = run;
    }

    Router router() {
        return router;
    }

    /** The source's current metadata. Null if it is Kafka, or if there is an {@link #obstacle}. */
    @Nullable MetadataImage read() throws IOException {
        if (!source.isTaffrail() || !isStandby(target.image()) || isDenied()) {
            return null;
        }
        Router.Metadata metadata = router.refreshIfAllowed();
        if (metadata == null) {
            deniedUntilMs = run.stopwatchMs() + DENIED_FOR_MS;
            return null;
        }
        return metadata.image();
    }

    /** Whether the target can store more than a Kafka source has. */
    static boolean isStandby(MetadataImage target) {
        return target.featureLevel(RulesLevels.FEATURE) >= RulesLevels.STANDBYS;
    }

    private boolean isDenied() {
        return run.stopwatchMs() < deniedUntilMs;
    }

    /** Reports the {@link #obstacle}, if there is one. */
    void reportObstacle(Consumer<String> problems, Notes notes) throws IOException {
        String sentence = obstacle();
        if (sentence != null && isStandby(target.image())) {
            problems.accept(sentence);
        } else if (sentence != null) {
            // During an upgrade, the level is low without anything being wrong.
            notes.add(sentence);
        }
    }

    /** After {@link #read} has returned null: a sentence with the remedy, or null for Kafka. */
    @Nullable String obstacle() throws IOException {
        if (!source.isTaffrail()) {
            return null;
        }
        return "Users, API keys, webhooks and idempotency keys are not copied, and queues only with their start offsets. "
                + (isStandby(target.image())
                        ? "Make the mirror's user a super user of the source, or accept that with --without-users."
                        : "Raise the target to %s level %d with `taffrail cluster finalize-upgrade`."
                                .formatted(RulesLevels.FEATURE, RulesLevels.STANDBYS));
    }
}

package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Administration;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.util.List;

/** Copies the inbound endpoints of a Taffrail source. Used by one thread. */
final class InboundCopy {

    private final Clusters clusters;
    private final MirrorOptions options;
    private final Marks marks;
    private final StatusLog log;

    InboundCopy(Clusters clusters, MirrorOptions options, StatusLog log) {
        this.clusters = clusters;
        this.options = options;
        this.log = log;
        this.marks = new Marks(log, clusters);
    }

    /** Returns sentences that name what cannot be copied. */
    List<String> copy(boolean isDryRun) throws IOException {
        // The target is read first, so that a slow process never puts back a revoked secret.
        MetadataImage own = clusters.router().refresh().image();
        MetadataImage original = clusters.primary().read();
        if (original == null
                || (original.access().inbound().isEmpty() && own.access().inbound().isEmpty())) {
            return List.of();
        }
        var plan =
                new InboundPlan(
                        original,
                        own,
                        options::selects,
                        Ownership.read(clusters, log),
                        Trust.of(clusters.primary().router(), clusters.router()),
                        marks::has,
                        !options.withUsers());
        if (!isDryRun) {
            marks.around(
                    plan.copied,
                    plan.removed,
                    () -> new Administration(clusters.router()).importOnce(plan.events));
        }
        return plan.problems;
    }
}

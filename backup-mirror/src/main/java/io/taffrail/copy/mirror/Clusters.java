package io.taffrail.copy.mirror;

import io.taffrail.copy.TargetLevel;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import java.util.function.Consumer;

/**
 * The two clusters of a mirror, and what all of its parts share.
 *
 * @param target the target as a client reads it
 * @param router the target's whole metadata, which only a super user can read
 * @param primary the same of the source, if that is Taffrail
 */
record Clusters(
        PublicCluster source,
        PublicCluster target,
        Router router,
        Primary primary,
        Run run,
        Notes notes) {

    static Clusters of(Connections source, Connections target, Run run, Consumer<String> notes) {
        var from = new PublicCluster(source, run, "the source");
        var router = new Router(target, run);
        return new Clusters(
                from,
                new PublicCluster(target, run, "the target"),
                router,
                new Primary(from, new Router(source, run), run),
                run,
                new Notes(notes));
    }

    /** Checks that the one can be mirrored into the other, and returns the target's metadata. */
    Router.Metadata connect() {
        Router.Metadata metadata = router.metadata();
        TargetLevel.require(metadata.image());
        if (source.awaitLayout().clusterId().equals(metadata.image().clusterId())) {
            throw new CopyException(
                    "The source and the target are the same cluster, %s. Specify the source with --source, and the target with -b.",
                    metadata.image().clusterId());
        }
        return metadata;
    }
}

package io.taffrail.gateway.dashboard;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Moment;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks when each node entered its state, because the metadata has only the current state. */
final class NodeStateTimes {

    private static final long SETTLED_MS = 5_000;

    private final Map<Integer, Seen> seen = new ConcurrentHashMap<>();

    private record Seen(long epoch, String state, Moment since) {}

    /** Records the states in an image. Called on each tick. */
    void update(MetadataImage image, Moment now) {
        seen.keySet().removeIf(id -> image.node(id) == null);
        for (NodeImage node : image.nodes()) {
            String state = ClusterViewBuilder.state(image, node);
            seen.compute(
                    node.id(),
                    (_, known) ->
                            known != null
                                            && known.epoch == node.epoch()
                                            && known.state.equals(state)
                                    ? known
                                    : new Seen(node.epoch(), state, now));
        }
    }

    Moment since(NodeImage node, Moment now) {
        Seen known = seen.get(node.id());
        return known == null ? now : known.since;
    }

    /** Whether the node has been in its state for long enough to have responded to a request. */
    boolean isSettled(NodeImage node, Moment now) {
        return now.msSince(since(node, now)) > SETTLED_MS;
    }
}

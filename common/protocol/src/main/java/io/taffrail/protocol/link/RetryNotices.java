package io.taffrail.protocol.link;

import io.taffrail.protocol.client.NodeAddress;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why a controller is not used, once for each controller and reason: one may be away for long,
 * and another not lead. On the link's loop.
 */
final class RetryNotices {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerLink.class);

    /** Reasons have the words of exceptions in them, so their number needs a bound. */
    private static final int TOLD_MAX = 20;

    /** Controllers that are started together with this node need some time. */
    private static final long QUIET_MS = 30_000;

    private final Set<String> told = new HashSet<>();

    void onRetry(NodeAddress controller, String why, long retryMs) {
        if (told.size() < TOLD_MAX && told.add(controller + " " + why)) {
            LOG.info("controller {} {}; retrying every {} ms", controller, why, retryMs);
        }
    }

    /** The same while this node looks for its cluster. */
    void onUnknown(int attempt, NodeAddress controller, String why, long retryMs) {
        if (attempt * retryMs > QUIET_MS) {
            onRetry(controller, why, retryMs);
        }
    }

    /** What is wrong from now on is logged again. */
    void reset() {
        told.clear();
    }
}

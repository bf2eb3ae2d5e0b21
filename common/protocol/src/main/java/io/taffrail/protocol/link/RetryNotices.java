package io.taffrail.protocol.link;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.NodeAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why a controller is not used, once per controller and reason, because one may be down for a
 * long time while another is not the leader. If none can be used for 30 s, it warns once a minute.
 * Owned by the link's loop.
 */
final class RetryNotices {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerLink.class);

    /** Reasons include exception messages, so their number must be limited. */
    private static final int LOGGED_MAX = 20;

    /** Controllers that are started together with this node need some time. */
    private static final long QUIET_MS = 30_000;

    private static final long WARN_EVERY_MS = 60_000;

    private final Set<String> logged = new HashSet<>();
    private final Map<NodeAddress, String> latest = new LinkedHashMap<>();
    private long warnAtMs;

    void onRetry(NodeAddress controller, String why, long retryMs) {
        warnIfLasting(controller, why);
        // A search passes controllers that are not the active one.
        boolean isExpected = !logged.isEmpty() && why.endsWith(Errors.NOT_CONTROLLER.name());
        if (!isExpected && logged.size() < LOGGED_MAX && logged.add(controller + " " + why)) {
            LOG.info("controller {} {}; retrying every {} ms", controller, why, retryMs);
        }
    }

    /** Like a retry during cluster discovery, but not logged during the quiet period. */
    void onUnknown(int attempt, NodeAddress controller, String why, long retryMs) {
        if (attempt * retryMs > QUIET_MS) {
            onRetry(controller, why, retryMs);
        } else {
            warnIfLasting(controller, why);
        }
    }

    private void warnIfLasting(NodeAddress controller, String why) {
        long nowMs = Clock.system().stopwatchMs();
        if (latest.isEmpty()) {
            warnAtMs = nowMs + QUIET_MS;
        }
        latest.put(controller, "controller " + controller + " " + why);
        if (nowMs >= warnAtMs) {
            warnAtMs = nowMs + WARN_EVERY_MS;
            LOG.warn(
                    "this node cannot join the cluster: {}. Check that a majority of the controllers is running at these"
                            + " addresses, with the same security settings. To secure a running cluster, set"
                            + " taffrail.security.transition=true",
                    String.join("; ", latest.values()));
        }
    }

    /** Lets later failures be logged again. */
    void reset() {
        logged.clear();
        latest.clear();
    }
}

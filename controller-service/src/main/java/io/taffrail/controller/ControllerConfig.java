package io.taffrail.controller;

import io.taffrail.controller.quorum.QuorumConfig;
import io.taffrail.kernel.config.SettingsReview;
import java.util.Map;

/**
 * A controller's configuration.
 *
 * @param host the address that its Kafka protocol listener binds
 * @param port its port; 0 picks a free one, and {@link #NO_LISTENER} leaves listening to another
 *     service of the process
 * @param sessionTimeoutMs the time without heartbeats after which a node is considered dead
 * @param fencesOnDisconnect whether a closed connection ends a session
 * @param followedEventsMax the number of events retained for nodes that follow the log; a node that
 *     is further behind gets the whole image
 * @param brokerDefaults broker settings, such as {@code num.partitions}, that apply unless they are
 *     changed dynamically
 */
public record ControllerConfig(
        QuorumConfig quorum,
        String host,
        int port,
        long sessionTimeoutMs,
        boolean fencesOnDisconnect,
        int followedEventsMax,
        Map<String, String> brokerDefaults) {

    public static final int NO_LISTENER = -1;

    public ControllerConfig {
        brokerDefaults = Map.copyOf(brokerDefaults);
        if (port < NO_LISTENER || port > 65_535) {
            throw new IllegalArgumentException(
                    "controller port %d is outside the range 0 to 65535: choose another, or %d for none"
                            .formatted(port, NO_LISTENER));
        }
        if (sessionTimeoutMs < 100) {
            throw new IllegalArgumentException(
                    "session timeout of %d ms is below 100: increase it, or pauses will be mistaken for failures"
                            .formatted(sessionTimeoutMs));
        }
        if (followedEventsMax < 1) {
            throw new IllegalArgumentException(
                    "the number of events retained for followers, %d, is below 1: increase it"
                            .formatted(followedEventsMax));
        }
        SettingsReview.require(brokerDefaults);
    }

    /** A single controller with the default limits. */
    public static ControllerConfig alone(QuorumConfig quorum, int port) {
        return new ControllerConfig(quorum, "127.0.0.1", port, 2_000, true, 50_000, Map.of());
    }
}

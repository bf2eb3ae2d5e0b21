package io.taffrail.gateway.dashboard;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.config.ListenerSettings;
import io.taffrail.kernel.metadata.Endpoint;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Determines which listeners accept unauthenticated clients, from this gateway's settings. A
 * listener has the same settings on other nodes, because nodes use them to connect to each other.
 * Deterministic, without I/O.
 *
 * @param settings the settings in the gateway's properties file, with Kafka's names
 * @param isTransition whether a security transition is in progress, during which all listeners
 *     accept them
 * @param areRefusedByHttp whether HTTP rejects them under the given rules
 */
public record AnonymousAccess(
        Map<String, String> settings,
        boolean isTransition,
        Predicate<AccessRules> areRefusedByHttp) {

    public AnonymousAccess {
        settings = Map.copyOf(settings);
    }

    /**
     * @param listener the listener's registered name
     */
    boolean isAllowedOn(String listener, AccessRules rules) {
        if (isTransition) {
            return true;
        }
        var listeners = new ListenerSettings(settings);
        boolean isRejected =
                switch (listener) {
                    case ClusterViewBuilder.HTTP -> areRefusedByHttp.test(rules);
                    case Endpoint.KAFKA ->
                            listeners.authenticatesClients(listeners.interBrokerListener());
                    default -> listeners.authenticatesClients(listener);
                };
        return !isRejected && rules.areOpenToAnonymous();
    }

    /** Whether controllers accept peers without a certificate. */
    boolean isAllowedOnQuorum() {
        var listeners = new ListenerSettings(settings);
        return isTransition || !listeners.protocol(listeners.controllerListener()).isEncrypted();
    }
}

package io.taffrail.protocol.server;

import io.taffrail.protocol.wire.ApiCatalog;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.jspecify.annotations.Nullable;

/**
 * What a peer claims to be in its ApiVersions request.
 *
 * @param isOurSoftware whether it multiplexes independent requests on one connection
 * @param isNode whether its client id is also that of a broker or gateway
 * @param isJavaClient whether it is Kafka's own client
 */
record PeerName(boolean isOurSoftware, boolean isNode, boolean isJavaClient) {

    static final PeerName UNKNOWN = new PeerName(false, false, false);

    private static final Pattern NODE = Pattern.compile("(broker|gateway)-\\d{1,9}(@\\d{1,18})?");

    static PeerName of(ApiVersionsRequestData hello, @Nullable String clientId) {
        boolean isOurs = hello.clientSoftwareName().equals(ApiCatalog.SOFTWARE_NAME);
        return new PeerName(
                isOurs,
                isOurs && clientId != null && NODE.matcher(clientId).matches(),
                hello.clientSoftwareName().equals("apache-kafka-java"));
    }

    /** Whether its pattern subscriptions are known to leave out internal topics. */
    boolean skipsInternalTopics() {
        return isOurSoftware || isJavaClient;
    }
}

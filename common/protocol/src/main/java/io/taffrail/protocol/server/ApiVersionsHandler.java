package io.taffrail.protocol.server;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * ApiVersions 0–5 (KIP-35, KIP-511, KIP-584, KIP-1242). It is in this package because its response
 * lists the router's handlers.
 */
public final class ApiVersionsHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.API_VERSIONS, 0, 5);

    private final ApiRouter router;
    private final Supplier<Features> features;
    private final Predicate<ApiVersionsRequestData> isMisrouted;

    /**
     * @param finalizedEpoch increases with every change of a level; -1 if unknown
     */
    public record Features(long finalizedEpoch, List<Level> levels) {

        private static final String TRANSACTION_VERSION = "transaction.version";

        private static final String SHARE_VERSION = "share.version";
        private static final String STREAMS_VERSION = "streams.version";

        /** Each transaction has an epoch of its own (KIP-890). */
        private static final short TRANSACTION_VERSION_2 = 2;

        /** A feature with the levels that this build supports and its finalized level. */
        public record Level(String name, short min, short max, short finalized) {}

        /**
         * The rules levels that this build supports, and the cluster's current level. Kafka's
         * transaction.version, share.version and streams.version are constant.
         */
        public static Features of(MetadataImage image) {
            RulesLevels supported = RulesLevels.SUPPORTED;
            short level = image.rulesLevel();
            return new Features(
                    image.appliedIndex(),
                    List.of(
                            new Level(RulesLevels.FEATURE, supported.min(), supported.max(), level),
                            new Level(
                                    TRANSACTION_VERSION,
                                    (short) 0,
                                    TRANSACTION_VERSION_2,
                                    TRANSACTION_VERSION_2),
                            new Level(SHARE_VERSION, (short) 0, (short) 1, (short) 1),
                            new Level(STREAMS_VERSION, (short) 0, (short) 1, (short) 1)));
        }
    }

    /** For a server that is not a node of a cluster. */
    public ApiVersionsHandler(ApiRouter router, Supplier<Features> features) {
        this(router, features, _ -> false);
    }

    /** Also rejects a client that expects another cluster or node. */
    public ApiVersionsHandler(ApiRouter router, int nodeId, Supplier<MetadataImage> images) {
        this(
                router,
                () -> Features.of(images.get()),
                request -> isMisrouted(request, nodeId, images.get()));
    }

    private ApiVersionsHandler(
            ApiRouter router,
            Supplier<Features> features,
            Predicate<ApiVersionsRequestData> isMisrouted) {
        this.router = router;
        this.features = features;
        this.isMisrouted = isMisrouted;
    }

    private static boolean isMisrouted(
            ApiVersionsRequestData request, int nodeId, MetadataImage image) {
        // Without metadata, neither the cluster nor the other roles of this process are known.
        if (request.clusterId() == null || image.clusterId().isEmpty()) {
            return false;
        }
        NodeImage own = image.node(nodeId);
        NodeImage expected = image.node(request.nodeId());
        // A broker and a gateway in one process share their Kafka listeners. Clients get the
        // gateway's id while the broker is fenced.
        boolean isThisProcess =
                request.nodeId() == nodeId
                        || (own != null
                                && expected != null
                                && own.role() != expected.role()
                                && !Collections.disjoint(own.endpoints(), expected.endpoints()));
        return !isThisProcess || !request.clusterId().equals(image.clusterId());
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ApiVersionsRequestData.class);
        var response = new ApiVersionsResponseData();
        for (ApiRange range : router.ranges()) {
            response.apiKeys()
                    .add(
                            new ApiVersion()
                                    .setApiKey(range.key())
                                    .setMinVersion(range.min())
                                    .setMaxVersion(range.max()));
        }
        if (request instanceof RequestParser.UnknownVersion) {
            response.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        } else if (lacksSoftwareName(exchange.version(), request)
                || (request.clusterId() == null) != (request.nodeId() == -1)) {
            response = new ApiVersionsResponseData().setErrorCode(Errors.INVALID_REQUEST.code());
        } else if (isMisrouted.test(request)) {
            // The Java client 4.4 would wait forever on an open connection to a coordinator.
            exchange.respondLast(
                    new ApiVersionsResponseData().setErrorCode(Errors.REBOOTSTRAP_REQUIRED.code()));
            return;
        } else {
            addFeatures(response, exchange.version());
        }
        exchange.respond(response);
    }

    private static boolean lacksSoftwareName(short version, ApiVersionsRequestData request) {
        boolean namesSoftware =
                isSoftwareName(request.clientSoftwareName())
                        && isSoftwareName(request.clientSoftwareVersion());
        return version >= 3 && !namesSoftware;
    }

    private static boolean isSoftwareName(String name) {
        return name.matches("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");
    }

    private void addFeatures(ApiVersionsResponseData response, short version) {
        Features current = features.get();
        response.setFinalizedFeaturesEpoch(current.finalizedEpoch());
        for (Features.Level level : current.levels()) {
            // Before v4 a supported minimum of 0 could not be expressed (KAFKA-17011).
            if (version >= 4 || level.min() > 0) {
                response.supportedFeatures()
                        .add(
                                new SupportedFeatureKey()
                                        .setName(level.name())
                                        .setMinVersion(level.min())
                                        .setMaxVersion(level.max()));
            }
            if (level.finalized() > 0) {
                response.finalizedFeatures()
                        .add(
                                new FinalizedFeatureKey()
                                        .setName(level.name())
                                        .setMinVersionLevel(level.finalized())
                                        .setMaxVersionLevel(level.finalized()));
            }
        }
    }
}

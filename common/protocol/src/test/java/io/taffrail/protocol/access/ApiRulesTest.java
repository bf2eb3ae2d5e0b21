package io.taffrail.protocol.access;

import static org.apache.kafka.common.protocol.Errors.GROUP_AUTHORIZATION_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.StrayLogsRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests each API with its required permissions: it is rejected if one is missing, and served with
 * all of them.
 */
class ApiRulesTest {

    /**
     * APIs that no listener serves: transactions, topology descriptions, and those that only
     * Kafka's brokers send.
     */
    private static final Set<ApiKeys> PENDING =
            EnumSet.of(
                    ApiKeys.LEADER_AND_ISR,
                    ApiKeys.STOP_REPLICA,
                    ApiKeys.UPDATE_METADATA,
                    ApiKeys.CONTROLLED_SHUTDOWN,
                    ApiKeys.ADD_PARTITIONS_TO_TXN,
                    ApiKeys.ADD_OFFSETS_TO_TXN,
                    ApiKeys.END_TXN,
                    ApiKeys.WRITE_TXN_MARKERS,
                    ApiKeys.TXN_OFFSET_COMMIT,
                    ApiKeys.DESCRIBE_TRANSACTIONS,
                    ApiKeys.LIST_TRANSACTIONS,
                    ApiKeys.ALTER_REPLICA_LOG_DIRS,
                    ApiKeys.ASSIGN_REPLICAS_TO_DIRS,
                    ApiKeys.CREATE_DELEGATION_TOKEN,
                    ApiKeys.RENEW_DELEGATION_TOKEN,
                    ApiKeys.EXPIRE_DELEGATION_TOKEN,
                    ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                    ApiKeys.VOTE,
                    ApiKeys.BEGIN_QUORUM_EPOCH,
                    ApiKeys.END_QUORUM_EPOCH,
                    ApiKeys.FETCH_SNAPSHOT,
                    ApiKeys.UPDATE_RAFT_VOTER,
                    ApiKeys.CONTROLLER_REGISTRATION,
                    ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
                    ApiKeys.PUSH_TELEMETRY,
                    ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
                    ApiKeys.READ_SHARE_GROUP_STATE,
                    ApiKeys.WRITE_SHARE_GROUP_STATE,
                    ApiKeys.DELETE_SHARE_GROUP_STATE,
                    ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY,
                    ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE);

    @Test
    void everyApiHasARuleUnlessNoListenerServesIt() {
        List<String> open =
                ApiCatalog.all().stream()
                        .filter(api -> ApiRules.find(api.key()) == null)
                        .filter(api -> !isPending(api))
                        .map(Api::name)
                        .toList();

        assertThat(open).as("APIs without a rule in ApiRules").isEmpty();
    }

    @Test
    void strayLogsAreListedWithDescribeAndChangedWithAlter() {
        var viewer = Permissions.of(Permissions.onCluster(Operation.DESCRIBE));
        var operator = Permissions.of(Permissions.onCluster(Operation.ALTER));

        for (var read : List.of(StrayLogsRequest.count(), StrayLogsRequest.list())) {
            assertThat(ApiAuthorizer.allows(Permissions.of(), MetadataImage.EMPTY, read)).isFalse();
            assertThat(ApiAuthorizer.allows(viewer, MetadataImage.EMPTY, read)).isTrue();
        }
        for (var change :
                List.of(
                        StrayLogsRequest.remove("/a"),
                        StrayLogsRequest.adopt("/a", new UUID(0, 1), 0))) {
            assertThat(ApiAuthorizer.allows(viewer, MetadataImage.EMPTY, change)).isFalse();
            assertThat(ApiAuthorizer.allows(operator, MetadataImage.EMPTY, change)).isTrue();
        }
    }

    private static boolean isPending(Api api) {
        return ApiKeys.hasId(api.key()) && PENDING.contains(ApiKeys.forId(api.key()));
    }

    @Test
    void aNodeDoesNotStartWithAnUnprotectedApi() {
        ApiHandler unruled =
                new ApiHandler() {
                    @Override
                    public ApiRange range() {
                        return ApiRange.of(ApiKeys.PUSH_TELEMETRY, 0, 0);
                    }

                    @Override
                    public void handle(Exchange exchange) {
                        exchange.respondNothing();
                    }
                };

        assertThatThrownBy(() -> ApiAuthorizer.wrap(List.of(unruled), () -> MetadataImage.EMPTY))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("PushTelemetry")
                .hasMessageContaining("ApiRules");
    }

    @ParameterizedTest
    @MethodSource("io.taffrail.protocol.access.RuledRequests#all")
    void aRequestIsRejectedIfOnePermissionIsMissing(RuledRequests.Row row) {
        for (int missing = 0; missing < row.permissions().length; missing++) {
            String[] others = others(row.permissions(), missing);

            Responses responses =
                    Responses.to(row.request().get(), row.version(), Permissions.of(others));

            Errors denial =
                    row.permissions()[missing].contains(" GROUP ")
                            ? GROUP_AUTHORIZATION_FAILED
                            : row.denial();
            assertThat(responses.errors()).as("with %s", List.of(others)).containsKey(denial);
        }
    }

    private static String[] others(String[] permissions, int missing) {
        return Stream.of(permissions)
                .filter(right -> !right.equals(permissions[missing]))
                .toArray(String[]::new);
    }

    @ParameterizedTest
    @MethodSource("io.taffrail.protocol.access.RuledRequests#all")
    void anAuthorizedRequestIsPassedOnUnchanged(RuledRequests.Row row) {
        Responses responses =
                Responses.to(row.request().get(), row.version(), Permissions.of(row.permissions()));

        assertThat(responses.requested()).isEqualTo(row.request().get());
        assertThat(responses.response())
                .isEqualTo(ApiKeys.forId(responses.response().apiKey()).messageType.newResponse());
    }

    @Test
    void unauthenticatedClientsMayUseTheAuthenticationApis() {
        for (ApiKeys api :
                List.of(
                        ApiKeys.API_VERSIONS,
                        ApiKeys.SASL_HANDSHAKE,
                        ApiKeys.SASL_AUTHENTICATE,
                        ApiKeys.DESCRIBE_CLUSTER)) {
            ApiMessage request = api.messageType.newRequest();

            assertThat(Responses.to(request, api.latestVersion(), Permissions.of()).requested())
                    .isEqualTo(request);
        }
    }
}

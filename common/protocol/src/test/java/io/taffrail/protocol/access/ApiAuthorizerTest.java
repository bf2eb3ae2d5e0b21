package io.taffrail.protocol.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ResourcePattern;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.ApiVersionsHandler;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.ServerConfig;
import io.taffrail.protocol.server.WireServer;
import io.taffrail.protocol.wire.Api;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Authorization at a listener. */
class ApiAuthorizerTest {

    private static final AccessSettings WITH_ACLS = new AccessSettings(true, Set.of(), false);

    private final Acl mayRead =
            new Acl(
                    ResourcePattern.literal(ResourceKind.GROUP, "shop"),
                    Principal.ANONYMOUS,
                    "*",
                    Operation.READ,
                    true);

    private final AtomicInteger denied = new AtomicInteger();
    private volatile AccessRules rules =
            new AccessRules(WITH_ACLS, AccessImage.EMPTY.with(mayRead));

    @Test
    void aRevokedPermissionAppliesFromTheNextRequestAndTheDenialIsCounted() throws Exception {
        var router = new ApiRouter();
        router.add(
                List.of(
                        new ApiVersionsHandler(
                                router, () -> new ApiVersionsHandler.Features(-1, List.of()))));
        router.add(ApiAuthorizer.wrap(List.of(new Beating()), () -> MetadataImage.EMPTY));
        try (var server =
                        WireServer.start(
                                ServerConfig.on("127.0.0.1", 0),
                                router,
                                Clock.system(),
                                new Denials(),
                                () -> rules);
                var client = new NodeClient(ClientConfig.named("app"))) {
            var address = new NodeAddress("127.0.0.1", server.port());
            assertThat(beat(client, address)).isEqualTo(Errors.NONE);
            assertThat(denied).hasValue(0);

            rules = new AccessRules(WITH_ACLS, AccessImage.EMPTY);

            assertThat(beat(client, address)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
            assertThat(denied).hasValue(1);
        }
    }

    private static Errors beat(NodeClient client, NodeAddress address) throws Exception {
        var request = new HeartbeatRequestData().setGroupId("shop").setMemberId("m");
        return Errors.forCode(
                client.send(address, request, HeartbeatResponseData.class)
                        .get(10, TimeUnit.SECONDS)
                        .errorCode());
    }

    private static final class Beating implements ApiHandler {

        @Override
        public ApiRange range() {
            return ApiRange.of(ApiKeys.HEARTBEAT, 0, 4);
        }

        @Override
        public void handle(Exchange exchange) {
            exchange.respond(new HeartbeatResponseData());
        }
    }

    private final class Denials implements RequestObserver {

        @Override
        public void onConnected() {}

        @Override
        public void onDisconnected() {}

        @Override
        public void onResponded(Api api, long tookNs) {}

        @Override
        public void onRejected() {}

        @Override
        public void onDenied() {
            denied.incrementAndGet();
        }
    }
}

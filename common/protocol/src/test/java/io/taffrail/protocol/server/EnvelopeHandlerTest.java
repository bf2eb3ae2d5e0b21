package io.taffrail.protocol.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.client.NodeUnavailable;
import io.taffrail.protocol.wire.Requester;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests that a node forwards for a client, in the client's versions. */
class EnvelopeHandlerTest {

    private static final Requester ALICE =
            new Requester(new Caller(Principal.user("alice"), "10.0.0.7"), "app");

    private final NodeClient node = new NodeClient(ClientConfig.named("broker-1"));
    private final List<Seen> seen = new CopyOnWriteArrayList<>();

    private record Seen(Caller caller, String clientId, short version) {}

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aRequestInAnEnvelopeHasTheIdentityOfItsClient() throws IOException {
        try (WireServer server = server(AccessRules.NONE, true)) {
            assertThat(sendOn(server, 0)).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("c1");
            assertThat(sendOn(server, 1)).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("c1");

            assertThat(seen)
                    .containsExactly(
                            new Seen(ALICE.caller(), "app", (short) 0),
                            new Seen(ALICE.caller(), "app", (short) 1));
        }
    }

    @Test
    void aNodeWithoutEnvelopeSupportGetsTheRequestWithoutThePrincipal() throws IOException {
        try (WireServer server = server(AccessRules.NONE, false)) {
            assertThat(sendOn(server, 1)).succeedsWithin(Duration.ofSeconds(10)).isEqualTo("c1");

            assertThat(seen)
                    .containsExactly(
                            new Seen(Caller.anonymous("127.0.0.1"), "broker-1", (short) 1));
        }
    }

    @Test
    void aForwardedPrincipalIsAcceptedOnlyFromNodes() throws IOException {
        var rules = new AccessRules(new AccessSettings(true, Set.of(), false), AccessImage.EMPTY);
        try (WireServer server = server(rules, true)) {
            assertThat(sendOn(server, 1))
                    .failsWithin(Duration.ofSeconds(10))
                    .withThrowableThat()
                    .withCauseInstanceOf(NodeUnavailable.class);

            assertThat(seen).isEmpty();
        }
    }

    private CompletableFuture<String> sendOn(WireServer server, int version) {
        return node.sendFor(
                        ALICE,
                        new NodeAddress("127.0.0.1", server.port()),
                        LanePurpose.GENERAL.lane(),
                        new DescribeClusterRequestData(),
                        version,
                        10_000,
                        DescribeClusterResponseData.class)
                .thenApply(DescribeClusterResponseData::clusterId);
    }

    private WireServer server(AccessRules rules, boolean knowsEnvelopes) throws IOException {
        var router = new ApiRouter();
        router.add(
                List.of(
                        new ApiVersionsHandler(
                                router, () -> new ApiVersionsHandler.Features(-1, List.of())),
                        new Describing()));
        if (knowsEnvelopes) {
            router.add(List.of(new EnvelopeHandler(router)));
        }
        return WireServer.start(
                ServerConfig.on("127.0.0.1", 0),
                router,
                Clock.system(),
                RequestObserver.NONE,
                () -> rules);
    }

    private final class Describing implements ApiHandler {

        @Override
        public ApiRange range() {
            return ApiRange.of(ApiKeys.DESCRIBE_CLUSTER, 0, 1);
        }

        @Override
        public void handle(Exchange exchange) {
            seen.add(new Seen(exchange.access().caller(), exchange.clientId(), exchange.version()));
            exchange.respond(new DescribeClusterResponseData().setClusterId("c1"));
        }
    }
}

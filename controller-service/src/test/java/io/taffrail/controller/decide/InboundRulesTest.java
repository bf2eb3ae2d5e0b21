package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.access.AccessChange.ChangeInbound;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Creator;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class InboundRulesTest {

    private final Given given = Given.brokers(1);
    private final InboundEndpoint first = endpoint(1);

    private static InboundEndpoint endpoint(int revision) {
        return new InboundEndpoint(
                new InboundEndpoint.Id("pushes", "github"),
                new UUID(7, 7),
                new UUID(0, revision),
                Map.of("sender", "github", "key_from", "/é"),
                new Creator(new Caller(Principal.user("a,b"), "192.0.2.1", Set.of("g")), 7),
                List.of(new Webhook.Secret("new", Long.MAX_VALUE), new Webhook.Secret("old", 9)));
    }

    private static ChangeAccess put(InboundEndpoint endpoint, InboundEndpoint before) {
        return new ChangeAccess(
                new ChangeInbound(
                        endpoint.id(), endpoint, before == null ? null : before.revision()));
    }

    @Test
    void aChangeOfAnOutdatedRevisionIsRejectedAndARepeatedOneSucceeds() {
        given.when(put(first, null));
        given.when(put(endpoint(2), first));

        assertThat(given.when(put(endpoint(2), first))).isEqualTo(new Accepted());
        assertThat(given.rejection(put(endpoint(3), first)))
                .isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(
                        ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image)))
                                .access()
                                .inbound()
                                .values())
                .containsExactly(endpoint(2));
    }

    @Test
    void theLevelIsLoweredOnlyWithoutEndpointsAndThenAllowsNone() {
        var lower = new UpdateFeature(FeatureRules.RULES, (short) 8, true);
        given.when(put(first, null));
        assertThat(given.rejection(lower)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);

        given.when(new ChangeAccess(new ChangeInbound(first.id(), null, first.revision())));

        assertThat(given.when(lower)).isEqualTo(new Accepted());
        assertThat(given.rejection(put(first, null))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(
                        given.rejection(
                                new ImportMetadata(List.of(new InboundChanged(first.id(), first)))))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }
}

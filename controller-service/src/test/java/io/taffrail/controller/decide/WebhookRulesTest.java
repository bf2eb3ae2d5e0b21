package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.access.AccessChange.ChangeWebhook;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.AlertConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.ImageCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WebhookRulesTest {

    private final Given given = Given.brokers(1);
    private final Webhook first = webhook("billing", 1);

    private static Webhook webhook(String name, int revision) {
        return new Webhook(
                new Webhook.Id("orders", name),
                new UUID(0, revision),
                "https://example.com/T0KEN",
                8,
                new Caller(Principal.user("ada"), "192.0.2.1", Set.of("a", "b")),
                7,
                List.of(
                        new Webhook.Secret("whsec_new", Long.MAX_VALUE),
                        new Webhook.Secret("whsec_old", 9)),
                Webhook.Format.PLAIN);
    }

    private static ChangeAccess put(Webhook webhook, Webhook before) {
        return new ChangeAccess(
                new ChangeWebhook(
                        webhook.id(), webhook, before == null ? null : before.revision()));
    }

    @Test
    void aChangeOfAnOutdatedRevisionIsRejectedAndARepeatedOneSucceeds() {
        Webhook second = webhook("billing", 2);
        given.when(put(first, null));
        given.when(put(second, first));

        assertThat(given.when(put(second, first))).isEqualTo(new Accepted());
        assertThat(given.rejection(put(webhook("billing", 3), first)))
                .isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(given.rejection(put(first, null))).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(
                        ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image)))
                                .access()
                                .webhooks()
                                .values())
                .containsExactly(second);
    }

    @Test
    void theLevelIsLoweredOnlyWithoutWebhooksAndThenAllowsNone() {
        var lower = new UpdateFeature(FeatureRules.RULES, (short) 5, true);
        given.when(put(first, null));
        assertThat(given.rejection(lower)).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);

        given.when(new ChangeAccess(new ChangeWebhook(first.id(), null, first.revision())));

        assertThat(given.when(lower)).isEqualTo(new Accepted());
        assertThat(given.rejection(put(first, null))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }

    @Test
    void lagThresholdsAreValidated() {
        assertThat(given.rejection(thresholds("a=5s"))).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(given.rejection(thresholds("a=1,a=2"))).isEqualTo(ErrorCode.INVALID_CONFIG);
        given.when(thresholds("a=b=1, *=2"));
        assertThat(AlertConfigs.lagMs(EffectiveConfigs.ofCluster(given.image)))
                .isEqualTo(Map.of("a=b", 1L, "*", 2L));
    }

    private static AlterConfigs thresholds(String value) {
        return new AlterConfigs(
                ConfigResource.ALL_BROKERS,
                List.of(new ConfigEdit(AlertConfigs.LAG_MS, ConfigEdit.Operation.SET, value)),
                false);
    }

    @Test
    void theNumberOfWebhooksIsLimited() {
        for (int i = 0; i < Webhook.COUNT_MAX; i++) {
            given.when(put(webhook("w" + i, 1), null));
        }

        assertThat(given.rejection(put(first, null))).isEqualTo(ErrorCode.POLICY_VIOLATION);
    }

    @Test
    void aLoggedCommandShowsNoCredential() {
        assertThat(put(first, null) + " " + first.secrets()).doesNotContain("whsec_", "T0KEN");
    }
}

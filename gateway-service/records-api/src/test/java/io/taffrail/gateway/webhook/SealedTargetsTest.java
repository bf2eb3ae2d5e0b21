package io.taffrail.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.delivery.KeyPlace;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Webhook.Secret;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SealedTargetsTest {

    private static final Target TARGET =
            new Target(
                    "zoë",
                    "https://example.com/a",
                    List.of(new Secret("whsec_new", Long.MAX_VALUE), new Secret("whsec_old", 9)),
                    List.of("/a=1"),
                    Map.of("X-A", "b"),
                    0.5,
                    new TargetHealth(
                            new TargetHealth.Failure(new WebhookRecordId(1, 2), 3, "status 410"),
                            true,
                            new TargetHealth.Missed(new UUID(4, 5), Map.of(1, 2L)),
                            new KeyPlace(1, 6),
                            List.of(6L)));

    private final SealedTargets sealed = new SealedTargets(new Secret("whsec_set", Long.MAX_VALUE));
    private final ByteBuffer key = ByteBuffer.wrap(sealed.recordKey(TARGET.key()));

    @Test
    void aStoredRecordOpens() {
        byte[] stored =
                HexFormat.of()
                        .parseHex(
                                "00b3a58d5116334283dc5e194b95a7bf49a1df3c61e970af9a6007f0ae8ad81839d1d62f9ae3fa1b9b5cf4ab7da37d992487dea09ec4939f70078e8ce46c623a77e5f9d7f32a834c96176892de1709d8bbaeff9d324390c289f1aa58f1ab661483c5daba3a11431388f89ccaefd7ee0010b87090e144afab8a82e6feb32ba1863ee61aa3fa5255fc502695cb8d757075bc414e7a3b440b3db4baafc78246e14faddf63e539");

        assertThat(sealed.open(key, ByteBuffer.wrap(stored))).isEqualTo(TARGET);
        assertThat(sealed.open(key, ByteBuffer.wrap(sealed.seal(TARGET)))).isEqualTo(TARGET);
    }

    @Test
    void aRecordOpensOnlyUnderItsKeyAndOnlyForItsWebhook() {
        var value = ByteBuffer.wrap(sealed.seal(TARGET));

        assertThat(sealed.isOwn(key)).isTrue();
        assertThat(new SealedTargets(new Secret("whsec_other", Long.MAX_VALUE)).isOwn(key))
                .isFalse();
        assertThatThrownBy(() -> sealed.open(ByteBuffer.wrap(sealed.recordKey("ada")), value))
                .isInstanceOf(UnreadableMetadata.class);
    }
}

package io.taffrail.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
                            1));

    private final SealedTargets sealed = new SealedTargets(new Secret("whsec_set", Long.MAX_VALUE));
    private final ByteBuffer key = ByteBuffer.wrap(sealed.recordKey(TARGET.key()));

    @Test
    void aStoredRecordOpens() {
        byte[] stored =
                HexFormat.of()
                        .parseHex(
                                "005b7420f37bfb5f3c6db7faef50dbac721bf1ab563db6a3bacbf70957fdd5c3e8f67c03d17f69d63d79957fa55ad4f0ea6eed31e75ed526a322d595ffad7c3d6067d5a92a29807a42e344c98a45c3c7f3e326a0f8d6d08b75549fbb52d4528d188b9edef1a82634c712f9462a4f7228855b53fa3d15003d0b57ba26498e77b0b5b457fb33e31d31435f79bb44be4f17d94bf8");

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

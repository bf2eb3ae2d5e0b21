package io.taffrail.controller.decide;

import static io.taffrail.kernel.config.BackupConfigs.ORIGINAL_TOPIC_ID;
import static io.taffrail.kernel.config.MirrorConfigs.IN_PROGRESS;
import static io.taffrail.kernel.config.MirrorConfigs.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A topic is mirrored from its creation to its promotion, and only from level 8. */
class MirrorSettingsTest {

    private static final ConfigResource TOPIC = ConfigResource.topic("t");
    private static final Map<String, String> MIRRORED = Map.of(SOURCE, "s", IN_PROGRESS, "true");
    private static final CreateTopic CREATE = new CreateTopic("t", 1, 1, List.of(), MIRRORED);
    private static final AlterConfigs PROMOTE =
            new AlterConfigs(
                    TOPIC,
                    List.of(new ConfigEdit(IN_PROGRESS, ConfigEdit.Operation.DELETE, null)),
                    false);

    private final Given given = Given.brokers(1);

    @Test
    void aStoredDowngradeRemovesTheSourceOfAPromotedTopic() {
        given.when(level(7));
        assertThat(given.rejection(CREATE)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        given.when(level(8));
        given.when(CREATE);

        given.when(PROMOTE);
        assertThat(given.image.configs(TOPIC)).containsOnlyKeys(SOURCE);
        assertThat(given.when(level(7))).isEqualTo(new Accepted());
        assertThat(given.image.configs(TOPIC)).isEmpty();
    }

    @Test
    void aPromotionCannotBeUndone() {
        given.when(level(8));
        given.when(CREATE);
        assertThat(given.rejection(set(IN_PROGRESS, "false", false)))
                .isEqualTo(ErrorCode.INVALID_CONFIG);

        given.when(PROMOTE);
        assertThat(given.rejection(set(IN_PROGRESS, "true", false)))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void replacingAllSettingsDoesNotPromote() {
        given.when(level(8));
        given.when(CREATE);

        assertThat(given.when(set("retention.ms", "5", true))).isEqualTo(new Accepted());
        assertThat(given.image.configs(TOPIC))
                .containsAllEntriesOf(MIRRORED)
                .containsEntry("retention.ms", "5");
    }

    @Test
    void fromLevel9OnlyAPromotionOfThisVeryTopicEndsItsMirror() {
        given.when(level(8));
        given.when(CREATE);
        given.when(set(ORIGINAL_TOPIC_ID, "id", false));
        given.when(level(9));

        for (ControllerCommand accident :
                List.of(
                        PROMOTE,
                        set(IN_PROGRESS, "false", false),
                        set(IN_PROGRESS, "promote:" + new UUID(0, 0), false),
                        set(SOURCE, "", false))) {
            assertThat(given.rejection(accident)).isEqualTo(ErrorCode.INVALID_CONFIG);
        }
        for (int repeated = 0; repeated < 2; repeated++) {
            assertThat(given.when(promotion())).isEqualTo(new Accepted());
        }
        given.when(set("retention.ms", "5", true));

        assertThat(given.image.configs(TOPIC))
                .containsOnlyKeys(SOURCE, ORIGINAL_TOPIC_ID, "retention.ms");
    }

    @Test
    void aCopiedWebhookWaitsForThePromotionWhateverItsSettingsBecome() {
        given.when(level(9));
        given.when(CREATE);
        var id = new Webhook.Id("t", "hook");
        var group = ConfigResource.group(id.group());
        var webhook =
                new Webhook(
                        id,
                        new UUID(0, 1),
                        "http://a/",
                        1,
                        Caller.anonymous(""),
                        0,
                        List.of(),
                        Webhook.Format.PLAIN);
        given.when(
                new ImportMetadata(
                        List.of(
                                new ConfigChanged(group, SOURCE, "s"),
                                new WebhookChanged(id, webhook))));

        var resume = new ConfigEdit("share.paused", ConfigEdit.Operation.SET, "false");
        assertThat(given.when(new AlterConfigs(group, List.of(resume), true)))
                .isEqualTo(new Accepted());
        assertThat(MirrorConfigs.awaitsPromotion(given.image, id)).isTrue();

        given.when(promotion());
        assertThat(MirrorConfigs.awaitsPromotion(given.image, id)).isFalse();
        assertThat(given.when(level(8))).isEqualTo(new Accepted());
        assertThat(given.image.configs(group)).containsOnlyKeys("share.paused");
    }

    @Test
    void fromLevel9AnImportReplacesThePasswordsThatItDeletes() {
        String mechanism = "SCRAM-SHA-512";
        var first = new ScramCredential(mechanism, "a", "a", "a", 4096);
        var second = new ScramCredential(mechanism, "b", "b", "b", 4096);
        var replacement =
                new ImportMetadata(
                        List.of(
                                new CredentialChanged("ann", mechanism, null),
                                new CredentialChanged("ann", mechanism, second)));
        given.when(level(8));
        given.when(new ImportMetadata(List.of(new CredentialChanged("ann", mechanism, first))));

        given.when(replacement);
        assertThat(given.image.access().credentials("ann")).containsValue(first);
        given.when(level(9));
        given.when(new ImportMetadata(replacement.events().subList(1, 2)));
        assertThat(given.image.access().credentials("ann")).containsValue(first);
        given.when(replacement);
        assertThat(given.image.access().credentials("ann")).containsValue(second);
    }

    @Test
    void replacingAllSettingsKeepsTheIdsThatDeadLettersReferTo() {
        given.when(level(12));
        given.when(
                new CreateTopic("t", 1, 1, List.of(), Map.of("restore.former.topic.ids", "first")));

        given.when(set("retention.ms", "5", true));

        assertThat(given.image.configs(TOPIC))
                .containsEntry("restore.former.topic.ids", "first")
                .containsEntry("retention.ms", "5");
    }

    private ControllerCommand promotion() {
        return set(IN_PROGRESS, MirrorConfigs.promotionOf(given.image.topic("t")), false);
    }

    private static ControllerCommand level(int level) {
        return new UpdateFeature(FeatureRules.RULES, (short) level, true);
    }

    private static ControllerCommand set(String name, String value, boolean replacesAll) {
        return new AlterConfigs(
                TOPIC, List.of(new ConfigEdit(name, ConfigEdit.Operation.SET, value)), replacesAll);
    }
}

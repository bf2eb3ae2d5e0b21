package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ChangeTiers;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TierChange;
import io.taffrail.kernel.metadata.TierImage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TierRulesTest {
    private static final ConfigResource TOPIC = ConfigResource.topic("t");

    private final Given given = withStores(1, 2).topic("t", List.of(List.of(1, 2)));
    private final UUID topicId = given.image.topic("t").id();

    private static Given withStores(int... brokers) {
        Given given = Given.cluster();
        for (int id : brokers) {
            RegisterNode plain = Given.registration(id, id, null);
            given.when(
                    new RegisterNode(
                            id,
                            "",
                            plain.incarnationId(),
                            plain.endpoints(),
                            null,
                            plain.logDirectories(),
                            RulesLevels.SUPPORTED,
                            Map.of(TierConfigs.DECLARED, "true")));
            given.when(new UnfenceNode(id, given.epoch(id)));
        }
        return given;
    }

    /** Each setting is NAME=VALUE, or NAME to delete it. */
    private static ControllerCommand alter(String... settings) {
        return new AlterConfigs(
                TOPIC,
                Stream.of(settings)
                        .map(each -> each.split("=", 2))
                        .map(each ->
                                each.length == 1
                                        ? new ConfigEdit(each[0], ConfigEdit.Operation.DELETE, null)
                                        : new ConfigEdit(
                                                each[0], ConfigEdit.Operation.SET, each[1]))
                        .toList(),
                false);
    }

    private static ControllerCommand level(int level) {
        return new UpdateFeature(FeatureRules.RULES, (short) level, true);
    }

    private static TierImage uploaded(long version, long startOffset, long endOffset) {
        return new TierImage(
                version,
                startOffset,
                endOffset,
                0,
                new TierImage.Index(0, version, 40),
                1_000,
                5,
                9);
    }

    private void commit(int broker, int leaderEpoch, TierImage tier) {
        given.when(new ChangeTiers(broker, List.of(new TierChange(topicId, 0, leaderEpoch, tier))));
    }

    private TierImage tier() {
        return given.image.tier(topicId, 0);
    }

    private void enable() {
        assertThat(given.when(alter("remote.storage.enable=true"))).isEqualTo(new Accepted());
    }

    private String rejection(ControllerCommand command) {
        return ((Rejected) given.when(command)).toString();
    }

    @Test
    void onlyTheNextVersionFromTheCurrentLeaderIsAccepted() {
        enable();
        commit(2, 0, uploaded(1, 0, 10));
        commit(1, 0, uploaded(2, 0, 10));
        assertThat(tier()).isEqualTo(TierImage.NONE);

        commit(1, 0, uploaded(1, 0, 10));
        commit(1, 0, uploaded(1, 0, 15));
        assertThat(tier()).isEqualTo(uploaded(1, 0, 10));

        given.when(new FenceNode(1, given.epoch(1)));
        commit(1, 0, uploaded(2, 0, 20));
        commit(2, 0, uploaded(2, 0, 20));
        assertThat(tier()).isEqualTo(uploaded(1, 0, 10));
        commit(2, given.partition("t", 0).leaderEpoch(), uploaded(2, 0, 30));
        assertThat(tier()).isEqualTo(uploaded(2, 0, 30));
    }

    @Test
    void anUploadDoesNotUndoAPurgeThatOvertookIt() {
        enable();
        commit(1, 0, uploaded(1, 0, 10));
        commit(1, 0, TierImage.empty(0, 12));
        assertThat(tier().isEmpty()).isTrue();

        commit(1, 0, uploaded(2, 0, 20));

        assertThat(List.of(tier().startOffset(), tier().endOffset(), tier().oldestMs()))
                .containsExactly(12L, 20L, TierImage.UNKNOWN);
    }

    @Test
    void disablingNeedsAConfirmationAndFencesEarlierUploadsForGood() {
        enable();
        commit(1, 0, uploaded(1, 3, 10));
        assertThat(rejection(alter("remote.storage.enable")))
                .contains("remote.log.delete.on.disable=true");
        assertThat(rejection(new AlterConfigs(TOPIC, List.of(), true)))
                .contains("remote.log.delete.on.disable=true");

        given.when(alter("remote.storage.enable=false", "remote.log.delete.on.disable=true"));
        enable();
        commit(1, 0, uploaded(2, 3, 20));

        assertThat(tier()).isEqualTo(TierImage.empty(tier().version(), 3));
        assertThat(tier().version()).as("the time of the command").isGreaterThan(1_000);
    }

    @Test
    void aTierIsInSnapshotsAndEndsWithItsTopic() {
        enable();
        commit(1, 0, uploaded(1, 0, 10));
        assertThat(ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image))).tiers())
                .isEqualTo(given.image.tiers())
                .hasSize(1);

        given.when(new DeleteTopic(topicId));
        given.when(
                new CreateTopic(
                        "t", -1, -1, List.of(List.of(1, 2)), Map.of(TierConfigs.ENABLE, "true")));
        commit(1, 0, uploaded(2, 0, 20));

        assertThat(given.image.tiers()).isEmpty();
        assertThat(given.image.recovery().wasDeleted(topicId)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy=compact, both compacted and tiered",
        "'cleanup.policy=delete,compact', both compacted and tiered",
        "local.retention.ms=604800001, local.retention.ms 604800001 keeps more than retention.ms 604800000",
        "local.retention.ms=-1, keeps more than retention.ms",
        "local.retention.ms=-3, -2"
    })
    void settingsThatContradictTieringAreRejected(String setting, String message) {
        assertThat(rejection(alter("remote.storage.enable=true", setting))).contains(message);
        enable();
        assertThat(rejection(alter(setting))).contains(message);
    }

    @Test
    void enablingAgainResumesUploadsAndDisablingNeedsANewConfirmation() {
        enable();
        given.when(alter("remote.log.copy.disable=true"));
        given.when(alter("remote.storage.enable=false", "remote.log.delete.on.disable=true"));

        enable();

        assertThat(given.image.configs(TOPIC)).containsOnlyKeys(TierConfigs.ENABLE);
    }

    @Test
    void flagsThatWereSetForTheFirstEnablingOrWithALaterOneStay() {
        given.when(alter("remote.log.delete.on.disable=true"));
        enable();
        assertThat(given.when(alter("remote.storage.enable=false"))).isEqualTo(new Accepted());

        given.when(alter("remote.storage.enable=true", "remote.log.copy.disable=true"));

        assertThat(given.image.configs(TOPIC))
                .containsOnlyKeys(TierConfigs.ENABLE, TierConfigs.COPY_DISABLE);
    }

    @ParameterizedTest
    @CsvSource({
        "TOPIC, t, cleanup.policy",
        "BROKER, '', log.cleanup.policy",
        "BROKER, 2, log.cleanup.policy"
    })
    void aTopicThatWasCompactedIsNeverTiered(ConfigResource.Type type, String name, String key) {
        var resource = new ConfigResource(type, name);
        given.when(
                new AlterConfigs(
                        resource,
                        List.of(new ConfigEdit(key, ConfigEdit.Operation.SET, "compact")),
                        false));
        assertThat(rejection(alter("remote.storage.enable=true", "cleanup.policy=delete")))
                .contains("has been compacted");

        given.when(new AlterConfigs(resource, List.of(), true));
        assertThat(
                        rejection(
                                alter(
                                        "remote.storage.enable=true",
                                        "remote.log.never.compacted=true")))
                .contains("has been compacted");

        given.when(new DeleteTopic(topicId));
        assertThat(given.image.configuredResources())
                .noneMatch(each -> each.name().contains(topicId.toString()));
        given.topic("t", List.of(List.of(1, 2)));
        enable();
    }

    @Test
    void aReplicatedTopicFromLevel8NeedsAConfirmation() {
        given.when(level(8));
        given.topic("single", List.of(List.of(1)));
        assertThat(given.rejection(alter("remote.log.never.compacted=true")))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        given.when(level(9));

        assertThat(rejection(alter("remote.storage.enable=true")))
                .contains("remote.log.never.compacted=true");
        var enabling = new ConfigEdit(TierConfigs.ENABLE, ConfigEdit.Operation.SET, "true");
        assertThat(
                        given.when(
                                new AlterConfigs(
                                        ConfigResource.topic("single"), List.of(enabling), false)))
                .isEqualTo(new Accepted());
        assertThat(
                        given.when(
                                alter(
                                        "remote.storage.enable=true",
                                        "remote.log.never.compacted=true")))
                .isEqualTo(new Accepted());

        given.when(alter("remote.log.never.compacted"));
        assertThat(given.when(level(8))).isEqualTo(new Accepted());
        assertThat(given.image.configuredResources())
                .noneMatch(each -> each.name().startsWith("topic/"));
    }

    @Test
    void everyRunningBrokerNeedsAStoreButOneWithoutDoesNotFreezeTheSettings() {
        enable();
        given.broker(3, null);

        assertThat(
                        rejection(
                                new CreateTopic(
                                        "new",
                                        1,
                                        1,
                                        List.of(),
                                        Map.of(TierConfigs.ENABLE, "true"))))
                .contains("brokers [3] have none", "taffrail.storage.url");
        assertThat(given.when(alter("remote.log.copy.disable=true"))).isEqualTo(new Accepted());
    }

    @Test
    void level7HasNoTraceOfTieringAndStillAcceptsTheDefaults() {
        enable();
        commit(1, 0, uploaded(1, 0, 10));
        assertThat(given.rejection(level(7))).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        given.when(alter("remote.storage.enable", "remote.log.delete.on.disable=true"));
        given.when(alter("remote.log.delete.on.disable"));

        assertThat(given.when(level(7))).isEqualTo(new Accepted());

        assertThat(given.image.tiers()).isEmpty();
        assertThat(given.rejection(alter("remote.storage.enable=true")))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(given.rejection(alter("local.retention.ms=1")))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(given.when(alter("remote.storage.enable=false", "local.retention.ms=-2")))
                .isEqualTo(new Accepted());
    }
}

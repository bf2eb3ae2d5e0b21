package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ChangeAccess;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.ImportMetadata;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.access.AccessChange.ChangeWebhook;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.WebhookTopics;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WebhookTopicRulesTest {

    private static final String TARGETS = WebhookTopics.targets("t");
    private static final String DELIVERIES = WebhookTopics.deliveries("t");

    private final Given given = Given.brokers(1).topic("t", List.of(List.of(1)));

    @Test
    void bothAreInternalAndHaveOnePartitionAndAnOrdinaryOwner() {
        for (String name : List.of(TARGETS, DELIVERIES)) {
            assertThat(given.rejection(create(name, 2))).isEqualTo(ErrorCode.INVALID_PARTITIONS);
            assertThat(given.rejection(create(name + "2", 1)))
                    .isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            given.when(create(name, 1));

            assertThat(given.image.topic(name).internal()).isTrue();
            assertThat(given.rejection(new CreatePartitions(name, 2, List.of())))
                    .isEqualTo(ErrorCode.INVALID_PARTITIONS);
            assertThat(given.rejection(create(WebhookTopics.deliveries(name), 1)))
                    .isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
            assertThat(ScheduleTopics.rejection(given.image, name)).isNotNull();
            assertThat(StateTopics.writeRejection(given.image, name)).isNotNull();
        }
        assertThat(WebhookTopics.rejection(given.image, "t")).isNull();
        assertThat(WebhookTopics.rejection(given.image, "x".repeat(237)).message())
                .contains("237", "236");
    }

    @Test
    void aReplayBelowLevel12CreatesAnOrdinaryTopicThatStaysOrdinary() {
        given.when(level(11));
        assertThat(given.rejection(create(DELIVERIES, 1))).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        given.replay(create(DELIVERIES, 3));
        given.when(level(12));

        assertThat(given.image.topic(DELIVERIES).internal()).isFalse();
        assertThat(StateTopics.writeRejection(given.image, DELIVERIES)).isNull();
        assertThat(WebhookTopics.rejection(given.image, "t").message()).contains("ordinary topic");
        given.when(delete("t"));
        assertThat(given.image.topic(DELIVERIES)).isNotNull();
    }

    @Test
    void clusterDefaultsDoNotApplyAndOnlySafeOverridesDo() {
        given.when(create(TARGETS, 1));
        given.when(create(DELIVERIES, 1));
        given.when(set(ConfigResource.ALL_BROKERS, "log.retention.ms", "1000"));
        given.when(set(ConfigResource.ALL_BROKERS, "unclean.leader.election.enable", "true"));
        given.when(set(ConfigResource.topic("t"), "min.insync.replicas", "2"));
        given.when(set(ConfigResource.topic(DELIVERIES), "retention.bytes", "5000000"));

        var configs = EffectiveConfigs.ofCluster(given.image);
        assertThat(configs.topicText(TARGETS, "cleanup.policy")).isEqualTo("compact");
        assertThat(configs.topicBoolean(TARGETS, "unclean.leader.election.enable")).isFalse();
        assertThat(configs.topicLong(TARGETS, "max.compaction.lag.ms")).isEqualTo(86_400_000);
        assertThat(configs.topicInt(TARGETS, "min.insync.replicas")).isEqualTo(2);
        assertThat(configs.topicLong(DELIVERIES, "retention.ms")).isEqualTo(7 * 86_400_000);
        assertThat(configs.topicLong(DELIVERIES, "retention.bytes")).isEqualTo(5_000_000);
        assertThat(given.rejection(set(ConfigResource.topic(TARGETS), "cleanup.policy", "delete")))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void targetsOutliveTheirTopicAndAreDeletedWithTheLastWebhookThatHasAny() {
        Webhook first = webhook("first", Webhook.NO_URL, Webhook.Format.PLAIN);
        Webhook second = webhook("second", Webhook.NO_URL, Webhook.Format.PLAIN);
        Webhook plain = webhook("plain", "https://example.com", Webhook.Format.PLAIN);
        given.when(create(TARGETS, 1));
        given.when(create(DELIVERIES, 1));
        // A gateway creates the topic before the first webhook that needs it.
        given.when(put(plain));
        given.when(remove(plain));
        List.of(first, second, plain).forEach(each -> given.when(put(each)));

        given.when(delete("t"));
        given.when(remove(first));

        assertThat(given.image.topic(DELIVERIES)).isNull();
        assertThat(given.rejection(delete(TARGETS))).isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
        given.when(new ImportMetadata(List.of(new WebhookChanged(second.id(), null))));
        assertThat(given.image.topic(TARGETS)).isNull();
    }

    @Test
    void aMirroredCopyOfTargetsCanBeDeletedToBeCopiedAgain() {
        given.when(
                new CreateTopic(
                        TARGETS,
                        1,
                        1,
                        List.of(),
                        Map.of(MirrorConfigs.SOURCE, "a/b", MirrorConfigs.IN_PROGRESS, "true")));
        given.when(put(webhook("first", Webhook.NO_URL, Webhook.Format.PLAIN)));

        assertThat(given.when(delete(TARGETS))).isEqualTo(new Accepted());
    }

    @Test
    void targetsHeadersAndImportedFiltersNeedLevel12() {
        Webhook withHeaders =
                webhook("a", "https://example.com", new Webhook.Format(Map.of("Key", "x"), false));
        List<ControllerCommand> commands =
                List.of(
                        put(withHeaders),
                        put(webhook("b", Webhook.NO_URL, Webhook.Format.PLAIN)),
                        new ImportMetadata(
                                List.of(new WebhookChanged(withHeaders.id(), withHeaders))),
                        new ImportMetadata(
                                List.of(
                                        new ConfigChanged(
                                                ConfigResource.group("g"),
                                                ShareConfigs.FILTER,
                                                "[]"))));
        given.when(level(11));
        commands.forEach(
                each -> assertThat(given.rejection(each)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION));

        given.when(level(12));
        commands.forEach(each -> assertThat(given.when(each)).isEqualTo(new Accepted()));
    }

    private static Webhook webhook(String name, String url, Webhook.Format format) {
        return new Webhook(
                new Webhook.Id("t", name),
                new UUID(0, 1),
                url,
                8,
                Caller.anonymous(""),
                7,
                List.of(new Webhook.Secret("whsec_a", Long.MAX_VALUE)),
                format);
    }

    private static ControllerCommand put(Webhook webhook) {
        return new ChangeAccess(new ChangeWebhook(webhook.id(), webhook, null));
    }

    private static ControllerCommand remove(Webhook webhook) {
        return new ChangeAccess(new ChangeWebhook(webhook.id(), null, webhook.revision()));
    }

    private ControllerCommand delete(String topic) {
        return new DeleteTopic(given.image.topic(topic).id());
    }

    private static ControllerCommand create(String name, int partitions) {
        return new CreateTopic(name, partitions, 1, List.of(), Map.of());
    }

    private static ControllerCommand level(int level) {
        return new UpdateFeature(FeatureRules.RULES, (short) level, true);
    }

    private static ControllerCommand set(ConfigResource resource, String name, String value) {
        return new AlterConfigs(
                resource, List.of(new ConfigEdit(name, ConfigEdit.Operation.SET, value)), false);
    }
}

package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ScheduleRulesTest {

    private static final String SCHEDULE = "__scheduled.t";

    private final Given given = Given.brokers(1).topic("t", List.of(List.of(1)));

    @Test
    void aScheduleNeedsLevel9AndIsDeletedWithItsTopic() {
        given.when(level(8));
        assertThat(given.rejection(set("t", "schedule.max.records", "5")))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);

        given.when(level(9));
        given.when(create(SCHEDULE, 1));

        given.when(delete("t"));
        assertThat(given.image.topic(SCHEDULE)).isNull();
        assertThat(given.when(level(8))).isEqualTo(new Accepted());
    }

    @Test
    void aScheduleHasOnePartitionAnExistingTopicAndNoRetention() {
        given.when(level(9));
        assertThat(given.rejection(create(SCHEDULE, 2))).isEqualTo(ErrorCode.INVALID_PARTITIONS);
        assertThat(given.rejection(create("__scheduled.other", 1)))
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);

        given.when(create(SCHEDULE, 1));
        assertThat(given.rejection(new CreatePartitions(SCHEDULE, 2, List.of())))
                .isEqualTo(ErrorCode.INVALID_PARTITIONS);
        assertThat(given.rejection(create("__scheduled." + SCHEDULE, 1)))
                .isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
        assertThat(given.rejection(set(SCHEDULE, "cleanup.policy", "compact,delete")))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(given.rejection(set("t", "schedule.paused", "true")))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void aScheduleAcceptsTheLargestRecordsOfItsTopic() {
        given.when(level(9));
        given.when(create(SCHEDULE, 1));
        given.when(set("t", "max.message.bytes", "5000000"));

        assertThat(EffectiveConfigs.ofCluster(given.image).topicInt(SCHEDULE, "max.message.bytes"))
                .isEqualTo(5_001_024);
    }

    @Test
    void aScheduleFollowsTheDurabilityOfItsTopicAndMayKeepTombstonesLonger() {
        given.when(level(9));
        given.when(create(SCHEDULE, 1));
        given.when(set("t", "min.insync.replicas", "2"));
        given.when(set(SCHEDULE, "delete.retention.ms", "86400000"));

        var configs = EffectiveConfigs.ofCluster(given.image);
        assertThat(configs.topicInt(SCHEDULE, "min.insync.replicas")).isEqualTo(2);
        assertThat(configs.topicInt(SCHEDULE, "delete.retention.ms")).isEqualTo(86_400_000);
        assertThat(given.rejection(set(SCHEDULE, "delete.retention.ms", "1000")))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void aScheduleIsProtectedWithItsTopic() {
        given.when(level(9));
        given.when(create(SCHEDULE, 1));
        given.when(set("t", "deletion.protection.enable", "true"));
        assertThat(given.rejection(delete(SCHEDULE))).isEqualTo(ErrorCode.POLICY_VIOLATION);

        given.when(set("t", "deletion.protection.enable", "false"));
        assertThat(given.when(delete(SCHEDULE))).isEqualTo(new Accepted());
    }

    private ControllerCommand delete(String topic) {
        return new DeleteTopic(Objects.requireNonNull(given.image.topic(topic)).id());
    }

    private static ControllerCommand create(String name, int partitions) {
        return new CreateTopic(name, partitions, 1, List.of(), Map.of());
    }

    private static ControllerCommand level(int level) {
        return new UpdateFeature(FeatureRules.RULES, (short) level, true);
    }

    private static ControllerCommand set(String topic, String name, String value) {
        return new AlterConfigs(
                ConfigResource.topic(topic),
                List.of(new ConfigEdit(name, ConfigEdit.Operation.SET, value)),
                false);
    }
}

package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit.Operation;
import io.taffrail.controller.command.ControllerCommand.CreatePartitions;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.StateTopics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StateTopicRulesTest {

    private static final String KEYS = "__idempotency_keys";
    private static final String OFFSETS = "__consumer_offsets";

    private final Given given = Given.brokers(3);

    @ParameterizedTest
    @ValueSource(shorts = {4, 5, 6})
    void noStateTopicIsDeletedOrRepartitionedAtAnyLevel(short level) {
        given.when(new UpdateFeature(FeatureRules.RULES, level, true));
        for (String name : StateTopics.names()) {
            given.topic(name, List.of(List.of(1)));

            assertThat(given.when(new DeleteTopic(given.image.topic(name).id())))
                    .isInstanceOfSatisfying(
                            Rejected.class,
                            rejected ->
                                    assertThat(rejected.rejected().message())
                                            .contains(name, "instead"));
            assertThat(given.rejection(new CreatePartitions(name, 9, List.of())))
                    .isEqualTo(ErrorCode.INVALID_TOPIC_EXCEPTION);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "_schemas | cleanup.policy | compact,delete | use compact",
                "_schemas | delete.retention.ms | 100 | use at least 86400000",
                "_schemas | confluent.value.schema.validation | true | use false",
                "__consumer_offsets | cleanup.policy | delete | use compact",
                "__consumer_offsets | max.message.bytes | 512 | use at least 1048588",
                "__transaction_state | unclean.leader.election.enable | true | use false",
                "__transaction_state | message.timestamp.before.max.ms | 5 | use 9223372036854775807",
                "__idempotency_keys | cleanup.policy | compact | use delete",
                "__idempotency_keys | retention.bytes | 4096 | use -1"
            })
    void anUnsafeOverrideIsRejectedWithTheValueAndTheRemedy(
            String topic, String name, String value, String remedy) {
        assertThat(given.rejection(new CreateTopic(topic, 1, 1, List.of(), Map.of(name, value))))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
        given.topic(topic, List.of(List.of(1)));

        assertThat(given.when(set(ConfigResource.topic(topic), name, value)))
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected ->
                                assertThat(rejected.rejected().message())
                                        .contains(name + "=" + value, remedy));
    }

    @Test
    void thePolicyCannotBeChangedByAListOperationOrByRemovingIt() {
        given.when(new CreateTopic(OFFSETS, 1, 1, List.of(), Map.of("cleanup.policy", "compact")));
        var resource = ConfigResource.topic(OFFSETS);
        var append = new ConfigEdit("cleanup.policy", Operation.APPEND, "delete");
        assertThat(given.rejection(new AlterConfigs(resource, List.of(append), false)))
                .isEqualTo(ErrorCode.INVALID_CONFIG);

        assertThat(given.when(new AlterConfigs(resource, List.of(), true)))
                .isEqualTo(new Accepted());
        assertThat(value(OFFSETS, "cleanup.policy")).isEqualTo("compact");
    }

    @Test
    void theRegistryHasOnePartition() {
        assertThat(given.rejection(new CreateTopic("_schemas", 6, 1, List.of(), Map.of())))
                .isEqualTo(ErrorCode.INVALID_PARTITIONS);
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.ms, 1000, __idempotency_keys, retention.ms, 86400000",
        "log.retention.bytes, 1000, __idempotency_keys, retention.bytes, -1",
        "log.cleanup.policy, delete, _schemas, cleanup.policy, compact",
        "log.cleaner.delete.retention.ms, 0, _schemas, delete.retention.ms, 86400000",
        "log.message.timestamp.after.max.ms, 0, __consumer_offsets, message.timestamp.after.max.ms, 9223372036854775807",
        "message.max.bytes, 200, __transaction_state, max.message.bytes, 1048588",
        "message.max.bytes, 9000000, __consumer_offsets, max.message.bytes, 9000000"
    })
    void aClusterDefaultAppliesOnlyIfItIsSafe(
            String ofBrokers, String setTo, String topic, String name, String expected) {
        given.topic(topic, List.of(List.of(1)));
        assertThat(given.when(set(ConfigResource.ALL_BROKERS, ofBrokers, setTo)))
                .isEqualTo(new Accepted());

        assertThat(value(topic, name)).isEqualTo(expected);
        assertThat(value("orders", name)).isEqualTo(setTo);
    }

    @Test
    void anUnsafeOverrideOfAnEarlierReleaseIsIgnoredAndOtherSettingsCanStillChange() {
        given.topic(KEYS, List.of(List.of(1)));
        var resource = ConfigResource.topic(KEYS);
        given.image =
                given.image.evolve(
                        new ConfigChanged(resource, "retention.bytes", "10"),
                        given.image.appliedIndex());

        assertThat(given.when(set(resource, "retention.ms", "3600000"))).isEqualTo(new Accepted());
        assertThat(value(KEYS, "retention.bytes")).isEqualTo("-1");
        assertThat(value(KEYS, "retention.ms")).isEqualTo("3600000");
    }

    @Test
    void aDefaultOfUncleanElectionsElectsOnlyInOtherTopics() {
        given.topic(KEYS, List.of(List.of(1, 2))).topic("orders", List.of(List.of(1, 2)));
        addOverrides();
        given.when(new FenceNode(2, given.epoch(2)));
        given.when(new FenceNode(1, given.epoch(1)));
        given.when(new UnfenceNode(2, given.epoch(2)));

        given.when(set(ConfigResource.ALL_BROKERS, "unclean.leader.election.enable", "true"));

        assertThat(given.partition("orders", 0).leader()).isEqualTo(2);
        assertThat(given.partition(KEYS, 0).hasLeader()).isFalse();
    }

    @Test
    void threeReplicasNeedTwoInSyncAsSoonAsThatBlocksNoWrite() {
        given.topic(OFFSETS, List.of(List.of(1, 2, 3))).topic(KEYS, List.of(List.of(1, 2)));
        given.propose(OFFSETS, 1);
        addOverrides();
        assertThat(value(OFFSETS, "min.insync.replicas")).isEqualTo("1");

        given.propose(OFFSETS, 1, 2);
        addOverrides();
        assertThat(value(OFFSETS, "min.insync.replicas")).isEqualTo("2");
        assertThat(value(KEYS, "min.insync.replicas")).isEqualTo("1");

        given.when(set(ConfigResource.topic(OFFSETS), "min.insync.replicas", "1"));
        addOverrides();
        assertThat(value(OFFSETS, "min.insync.replicas"))
                .as("an operator's override")
                .isEqualTo("1");
    }

    private void addOverrides() {
        StateTopicRules.missingOverrides(given.image).forEach(given::when);
        assertThat(StateTopicRules.missingOverrides(given.image)).isEmpty();
    }

    private String value(String topic, String name) {
        return EffectiveConfigs.ofCluster(given.image).topicText(topic, name);
    }

    private static AlterConfigs set(ConfigResource resource, String name, String value) {
        return new AlterConfigs(
                resource, List.of(new ConfigEdit(name, Operation.SET, value)), false);
    }
}

package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UnregisterNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.balance.RebalanceState;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.StateTopics;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RebalanceRulesTest {

    private static final String DIRECTORY_OF_3 = new UUID(200, 3).toString();

    private final Given given = Given.brokers(3);

    private static AlterConfigs set(ConfigResource resource, String name, String value) {
        return new AlterConfigs(
                resource, List.of(new ConfigEdit(name, ConfigEdit.Operation.SET, value)), false);
    }

    private CommandReply move(String topic, Integer... target) {
        return given.when(
                new ReassignPartitions(
                        true,
                        List.of(new Reassignment(new PartitionName(topic, 0), List.of(target)))));
    }

    @Test
    void theMinimumRisesAndThePreferredReplicaLeadsOnlyWhenAllReplicasAreInSync() {
        given.topic(StateTopics.SCHEMAS, List.of(List.of(1)));
        given.when(set(ConfigResource.topic(StateTopics.SCHEMAS), "min.insync.replicas", "1"));
        var state = new RebalanceState(5, 1, 100, 3, 2, true);
        given.when(set(ConfigResource.ALL_BROKERS, RebalanceConfigs.STATE, state.encode()));
        move(StateTopics.SCHEMAS, 2, 1, 3);
        assertThat(RebalanceState.of(given.image)).isEqualTo(state);
        assertThat(RebalanceRules.finish(given.image, state)).isEmpty();

        given.propose(StateTopics.SCHEMAS, 1, 2, 3);
        RebalanceRules.finish(given.image, state).forEach(given::when);

        assertThat(given.partition(StateTopics.SCHEMAS, 0).leader()).isEqualTo(2);
        assertThat(given.image.configs(ConfigResource.topic(StateTopics.SCHEMAS)))
                .containsEntry("min.insync.replicas", "2");
        assertThat(given.image.configs(ConfigResource.ALL_BROKERS))
                .isEqualTo(Map.of("min.insync.replicas", "2"));
    }

    @Test
    void aLeavingBrokerGetsNoReplicasAndStaysUntilItsLastOneHasMoved() {
        given.topic("old", List.of(List.of(3)));
        given.when(set(ConfigResource.broker(3), RebalanceConfigs.DECOMMISSION, DIRECTORY_OF_3));

        given.when(new CreateTopic("new", 6, 2, List.of(), Map.of()));
        assertThat(given.image.topic("new").partitions()).noneMatch(each -> each.hasReplica(3));
        assertThat(move("new", 3).toString()).contains("being decommissioned");
        move("old", 1);
        assertThat(RebalanceRules.unregistration(given.image)).isEmpty();

        given.propose("old", 3, 1);
        assertThat(RebalanceRules.unregistration(given.image)).contains(new UnregisterNode(3));
    }

    @Test
    void aDecommissionedBrokerReturnsOnlyWithEmptyDirectories() {
        given.when(set(ConfigResource.broker(3), RebalanceConfigs.DECOMMISSION, DIRECTORY_OF_3));
        assertThat(given.when(Given.registration(3, 70, null)))
                .as("a restart before it has left")
                .isInstanceOf(CommandReply.NodeAdmitted.class);
        given.when(new UnregisterNode(3));

        assertThat(given.rejection(Given.registration(3, 71, null)))
                .isEqualTo(ErrorCode.POLICY_VIOLATION);
        given.when(
                new RegisterNode(3, "", new UUID(1, 1), List.of(), null, List.of(new UUID(9, 9))));

        assertThat(given.image.node(3)).isNotNull();
        assertThat(RebalanceConfigs.leaving(given.image)).isEmpty();
    }

    @Test
    void membersAreOnlyAppended() {
        String members = "1@a:9094,2@b:9094";
        given.when(set(ConfigResource.ALL_BROKERS, RebalanceConfigs.MEMBERS, members));
        given.when(set(ConfigResource.broker(3), RebalanceConfigs.DECOMMISSION, DIRECTORY_OF_3));
        var delete = new ConfigEdit(RebalanceConfigs.MEMBERS, ConfigEdit.Operation.DELETE, null);
        var append =
                new ConfigEdit(RebalanceConfigs.MEMBERS, ConfigEdit.Operation.APPEND, "4@d:9094");

        assertThat(
                        given.rejection(
                                new AlterConfigs(
                                        ConfigResource.ALL_BROKERS, List.of(delete), false)))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(
                        given.rejection(
                                set(
                                        ConfigResource.ALL_BROKERS,
                                        RebalanceConfigs.MEMBERS,
                                        members + "0")))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(given.when(new UpdateFeature(RulesLevels.FEATURE, (short) 5, true)).toString())
                .contains("nodes [1, 2] have joined each other");
        given.when(new AlterConfigs(ConfigResource.ALL_BROKERS, List.of(), true));
        given.when(new AlterConfigs(ConfigResource.broker(3), List.of(), true));
        given.when(new AlterConfigs(ConfigResource.ALL_BROKERS, List.of(append), false));

        assertThat(given.image.configs(ConfigResource.ALL_BROKERS))
                .isEqualTo(Map.of(RebalanceConfigs.MEMBERS, members + ",4@d:9094"));
        assertThat(RebalanceConfigs.isDecommissioned(given.image, 3)).isTrue();
    }

    @Test
    void anInternalTopicThatHasNotGrownKeepsItsMinimum() {
        given.topic(StateTopics.SCHEMAS, List.of(List.of(1, 2)));
        given.when(set(ConfigResource.topic(StateTopics.SCHEMAS), "min.insync.replicas", "1"));

        RebalanceRules.finish(given.image, new RebalanceState(5, 1, 100, 3, 0, true))
                .forEach(given::when);

        assertThat(given.image.configs(ConfigResource.topic(StateTopics.SCHEMAS)))
                .containsEntry("min.insync.replicas", "1");
    }

    @Test
    void lowerLevelsHaveNoneOfTheSettings() {
        AlterConfigs throttle = set(ConfigResource.ALL_BROKERS, RebalanceConfigs.THROTTLE, "5");
        given.when(throttle);

        given.when(new UpdateFeature(RulesLevels.FEATURE, (short) 5, true));

        assertThat(given.image.configs(ConfigResource.ALL_BROKERS)).isEmpty();
        assertThat(given.rejection(throttle)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
    }
}

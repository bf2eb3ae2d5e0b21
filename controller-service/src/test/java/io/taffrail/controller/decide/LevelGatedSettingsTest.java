package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit.Operation;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.config.SchemaConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The settings from the controllers' files, and the settings that require a feature level. */
class LevelGatedSettingsTest {

    private final Given given = Given.brokers(3);

    @Test
    void aReplicaThatLeavesBelowTheMinimumOfTheFilesStaysEligible() {
        set(ConfigResource.CONTROLLERS, "min.insync.replicas", "2");
        given.topic("t", List.of(List.of(1, 2)));
        fence(2);
        assertThat(given.partition("t", 0).elr()).containsExactly(2);
        fence(1);
        given.broker(2, null);
        assertThat(given.partition("t", 0).leader()).as("it lacks nothing").isEqualTo(2);
    }

    @Test
    void anUncleanLeaderIsElectedWhenTheFilesAllowIt() {
        given.topic("t", List.of(List.of(1, 2)));
        fence(2);
        fence(1);
        given.broker(2, null);
        assertThat(given.partition("t", 0).hasLeader()).isFalse();

        set(ConfigResource.CONTROLLERS, "unclean.leader.election.enable", "true");
        assertThat(given.partition("t", 0).leader()).isEqualTo(2);
    }

    @Test
    void oneBrokerCannotHaveItsOwnMinimumIsr() {
        assertThat(message(set(ConfigResource.broker(1), "min.insync.replicas", "1")))
                .isEqualTo(
                        "min.insync.replicas must be the same on all brokers: set it cluster-wide, or on a topic");
        assertThat(set(ConfigResource.ALL_BROKERS, "min.insync.replicas", "2"))
                .isEqualTo(new Accepted());
    }

    @Test
    void changesThatEarlierVersionsWouldDecideDifferentlyRequireTheirLevel() {
        level(4, true);
        var withoutPolicy = new CreateTopic("u", 1, 1, List.of(), Map.of("cleanup.policy", ""));
        var withSchemas =
                new CreateTopic(
                        "v", 1, 1, List.of(), Map.of(SchemaConfigs.VALUE_VALIDATION, "true"));
        assertThat(given.rejection(withoutPolicy)).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(given.rejection(withSchemas)).isEqualTo(ErrorCode.INVALID_CONFIG);
        for (AlterConfigs command :
                List.of(
                        command(ConfigResource.CONTROLLERS, "min.insync.replicas", "2"),
                        command(ConfigResource.group("g"), "consumer.session.timeout.ms", "50000"),
                        command(ConfigResource.ALL_BROKERS, "num.io.threads", "2"),
                        command(ConfigResource.ALL_BROKERS, "log.cleaner.threads", "2"),
                        command(ConfigResource.ALL_BROKERS, "producer.id.expiration.ms", "2"))) {
            assertThat(given.rejection(command)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        }

        level(5, false);
        assertThat(given.when(withoutPolicy)).isNotInstanceOf(Rejected.class);
        assertThat(given.when(withSchemas)).isNotInstanceOf(Rejected.class);
        assertThat(set(ConfigResource.ALL_BROKERS, "log.cleaner.threads", "2"))
                .isEqualTo(new Accepted());
    }

    @Test
    void aDowngradeRemovesFileSettingsAndRequiresUsersToDeleteTheirOwn() {
        set(ConfigResource.CONTROLLERS, "min.insync.replicas", "2");
        set(ConfigResource.group("billing"), "consumer.session.timeout.ms", "50000");
        assertThat(message(level(4, true)))
                .isEqualTo(
                        "consumer.session.timeout.ms of group billing is not supported below taffrail.rules 5:"
                                + " delete that setting first");

        given.when(
                new AlterConfigs(
                        ConfigResource.group("billing"),
                        List.of(
                                new ConfigEdit(
                                        "consumer.session.timeout.ms", Operation.DELETE, null)),
                        false));
        given.topic("t", List.of(List.of(1, 2)));
        set(ConfigResource.topic("t"), SchemaConfigs.KEY_VALIDATION, "true");
        assertThat(message(level(4, true))).contains(SchemaConfigs.KEY_VALIDATION + " of topic t");

        set(ConfigResource.topic("t"), SchemaConfigs.KEY_VALIDATION, null);
        assertThat(level(4, true)).isEqualTo(new Accepted());
        assertThat(given.image.configs(ConfigResource.CONTROLLERS)).isEmpty();
    }

    private void fence(int broker) {
        given.when(new FenceNode(broker, given.epoch(broker)));
    }

    private CommandReply level(int level, boolean isLower) {
        return given.when(new UpdateFeature(FeatureRules.RULES, (short) level, isLower));
    }

    private CommandReply set(ConfigResource resource, String name, String value) {
        return given.when(command(resource, name, value));
    }

    private static AlterConfigs command(ConfigResource resource, String name, String value) {
        var operation = value == null ? Operation.DELETE : Operation.SET;
        return new AlterConfigs(resource, List.of(new ConfigEdit(name, operation, value)), false);
    }

    private static String message(CommandReply reply) {
        return ((Rejected) reply).rejected().message();
    }
}

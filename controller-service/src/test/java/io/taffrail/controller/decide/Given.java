package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.CommandStamp;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.AlterPartitions;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.IsrMember;
import io.taffrail.controller.command.ControllerCommand.IsrProposal;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds a cluster's state by applying commands with the rules under test. */
final class Given {

    /** What the nodes in a stored log have declared. */
    static final RulesLevels ALL_LEVELS = new RulesLevels((short) 1, RulesLevels.SUPPORTED.max());

    MetadataImage image = MetadataImage.EMPTY;
    private long index;
    private long seed = 1;
    private long incarnation = 5_000;
    List<MetadataEvent> lastEvents = List.of();

    static Given cluster() {
        var given = new Given();
        given.when(new CreateCluster());
        return given;
    }

    /** Brokers 1 to {@code count}, registered and unfenced, all in one rack. */
    static Given brokers(int count) {
        Given given = cluster();
        for (int id = 1; id <= count; id++) {
            given.broker(id, null);
        }
        return given;
    }

    Given broker(int id, @Nullable String rack) {
        when(registration(id, id, rack));
        when(new UnfenceNode(id, image.node(id).epoch()));
        return this;
    }

    /** A registered, unfenced gateway that Kafka's clients can reach. */
    Given gateway(int id) {
        return gateway(id, Endpoint.KAFKA);
    }

    Given gateway(int id, String listener) {
        when(
                new RegisterNode(
                        id,
                        "",
                        new UUID(100, ++incarnation),
                        List.of(new Endpoint(listener, "host-" + id, 9092)),
                        null,
                        List.of(),
                        ALL_LEVELS));
        when(new UnfenceNode(id, image.node(id).epoch()));
        return this;
    }

    Given topic(String name, List<List<Integer>> assignment) {
        when(new CreateTopic(name, -1, -1, assignment, Map.of()));
        return this;
    }

    Given seed(long seed) {
        this.seed = seed;
        return this;
    }

    /** A downgrade is replayed, as from the log of an earlier release. */
    CommandReply when(ControllerCommand command) {
        Optional<Rejected> rejection = FeatureRules.rejection(image, command);
        boolean isStored = command instanceof UpdateFeature update && update.mayDowngrade();
        if (rejection.isPresent() && !isStored) {
            lastEvents = List.of();
            return rejection.get();
        }
        return replay(command);
    }

    /** Decides a command that an earlier release has logged. */
    CommandReply replay(ControllerCommand command) {
        index++;
        var stamped =
                new StampedCommand(new CommandStamp(1_000 + index, seed++, "User:test"), command);
        Decision<MetadataEvent, CommandReply> decision = Decider.decide(image, index, stamped);
        lastEvents = decision.events();
        image =
                image.evolve(
                        new MetadataEntry(index, 1_000 + index, "User:test", decision.events()));
        return decision.reply();
    }

    /** Returns the reason for a rejection, after checking that it changed nothing. */
    ErrorCode rejection(ControllerCommand command) {
        CommandReply reply = when(command);
        if (!(reply instanceof Rejected rejected)) {
            throw new AssertionError("expected a refusal of " + command + ", but got " + reply);
        }
        if (!lastEvents.isEmpty()) {
            throw new AssertionError("refused, but changed " + lastEvents);
        }
        return rejected.rejected().reason();
    }

    /** The leader of the topic's first partition proposes that ISR. */
    CommandReply propose(String topic, Integer... isr) {
        PartitionImage partition = partition(topic, 0);
        int leader = partition.leader();
        var members = List.of(isr).stream().map(id -> new IsrMember(id, epoch(id))).toList();
        return when(
                new AlterPartitions(
                        leader,
                        epoch(leader),
                        List.of(
                                new IsrProposal(
                                        image.topic(topic).id(),
                                        0,
                                        partition.leaderEpoch(),
                                        partition.partitionEpoch(),
                                        members))));
    }

    PartitionImage partition(String topic, int partition) {
        return image.partition(topic, partition);
    }

    long epoch(int nodeId) {
        return image.node(nodeId).epoch();
    }

    static RegisterNode registration(int id, long incarnation, @Nullable String rack) {
        return new RegisterNode(
                id,
                "",
                new UUID(100, incarnation),
                List.of(new Endpoint(Endpoint.KAFKA, "host-" + id, 9092)),
                rack,
                id >= 1_000 ? List.of() : List.of(new UUID(200, id)),
                ALL_LEVELS);
    }
}

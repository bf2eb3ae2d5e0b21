package io.taffrail.copy.kafka;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCommandRequest;
import io.taffrail.protocol.wire.QueueCommandResponse;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.QueueStateChange;
import io.taffrail.protocol.wire.QueueStateRequest;
import io.taffrail.protocol.wire.QueueStateResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the stored state of Taffrail's queues, for a restore or a mirror. Each request is sent
 * once.
 */
public final class QueueStates {

    private final Router router;

    /**
     * @param version higher for a later state of the source
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record Snapshot(int partition, byte[] bytes, long version) {}

    public QueueStates(Router router) {
        this.router = router;
    }

    /** Creates the topic in which the states are stored, unless it exists. */
    public void createTopic() {
        new Administration(router).createInternalTopic(QueueStateTopic.NAME, Map.of());
    }

    /** Stores the state unless the queue has one. The first leader that loads it takes it over. */
    public void store(QueueKey key, byte[] state) throws IOException {
        TopicImage topic = router.image().topic(QueueStateTopic.NAME);
        if (topic == null) {
            throw new IOException(QueueStateTopic.NAME + " is being created");
        }
        var request = new QueueStateRequest(new QueueStateChange(key, true, 0, 0, 0, state));
        NodeAddress leader = leaderOf(topic, key.statePartition(topic.partitions().size()));
        check(router.send(leader, request, 0, QueueStateResponse.class).result().error());
    }

    /** Replaces or creates the group's state in partitions of a mirrored topic. */
    public void replace(String group, TopicImage topic, List<Snapshot> snapshots)
            throws IOException {
        Map<NodeAddress, List<Snapshot>> byLeader = new LinkedHashMap<>();
        for (Snapshot each : snapshots) {
            byLeader.computeIfAbsent(leaderOf(topic, each.partition()), _ -> new ArrayList<>())
                    .add(each);
        }
        for (var leader : byLeader.entrySet()) {
            List<Snapshot> missing = send(leader.getKey(), group, topic, leader.getValue());
            // A leader that created the queue could start it at the end, and then crash.
            for (Snapshot each : missing) {
                store(new QueueKey(group, topic.id(), each.partition()), each.bytes());
            }
            // Another mirror may have stored an earlier state first.
            if (!missing.isEmpty() && !send(leader.getKey(), group, topic, missing).isEmpty()) {
                throw new IOException("the queue is being deleted");
            }
        }
    }

    /** Deletes the group's state in a partition. With partition 0, that of the topic goes too. */
    public void delete(String group, TopicImage topic, int partition) throws IOException {
        var command =
                QueueCommand.of(group, topic.id(), Action.DELETE, List.of(Item.of(partition)));
        check(
                router.send(
                                leaderOf(topic, partition),
                                new QueueCommandRequest(command),
                                0,
                                QueueCommandResponse.class)
                        .results()
                        .getFirst()
                        .error());
    }

    /** Returns those whose partition has no queue. */
    private List<Snapshot> send(
            NodeAddress leader, String group, TopicImage topic, List<Snapshot> some)
            throws IOException {
        var command =
                new QueueCommand(
                        group,
                        topic.id(),
                        Action.IMPORT,
                        QueueCommand.GROUP_DEFAULT,
                        null,
                        some.stream()
                                .map(each -> new Item(each.partition(), -1, each.version()))
                                .toList(),
                        some.stream().map(Snapshot::bytes).toList());
        List<QueueResult> results =
                router.send(leader, new QueueCommandRequest(command), 0, QueueCommandResponse.class)
                        .results();
        List<Snapshot> missing = new ArrayList<>();
        for (int i = 0; i < some.size(); i++) {
            if (results.get(i).hasFailedWith(ErrorCode.GROUP_ID_NOT_FOUND)) {
                missing.add(some.get(i));
            } else {
                check(results.get(i).error());
            }
        }
        return missing;
    }

    private NodeAddress leaderOf(TopicImage topic, int number) throws IOException {
        var partition = new PartitionRef(topic.id(), topic.name(), number);
        Leader leader = router.leaderOf(partition);
        if (leader == null) {
            throw new IOException(partition + " has no leader");
        }
        return leader.address();
    }

    private static void check(@Nullable Rejection error) throws IOException {
        if (error != null) {
            Router.check(ErrorTable.code(error.reason()), error.message());
        }
    }
}

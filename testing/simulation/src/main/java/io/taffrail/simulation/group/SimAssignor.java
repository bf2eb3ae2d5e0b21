package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.classic.JoinResult.Participant;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.gateway.coordinator.group.embedded.EmbeddedAssignment;
import io.taffrail.gateway.coordinator.group.embedded.EmbeddedSubscription;
import io.taffrail.gateway.coordinator.group.embedded.MalformedConsumerProtocolException;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.Violation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The client-side assignors of the classic protocol, with their subscription and assignment
 * encoding.
 */
enum SimAssignor {
    /** All members revoke all partitions before each generation. */
    EAGER("range"),
    /** A partition moves to another member only in the generation after its revocation. */
    COOPERATIVE("cooperative-sticky");

    private static final short VERSION = 1;

    private final String wireName;

    SimAssignor(String wireName) {
        this.wireName = wireName;
    }

    String wireName() {
        return wireName;
    }

    OpaqueBytes subscription(Set<TopicPartition> owned) {
        byte[] topic = SimOwnership.ORDERS.getBytes(StandardCharsets.UTF_8);
        ByteBuffer bytes =
                ByteBuffer.allocate(32 + 2 * topic.length + 4 * owned.size())
                        .putShort(VERSION)
                        .putInt(1)
                        .putShort((short) topic.length)
                        .put(topic)
                        .putInt(-1)
                        .putInt(1)
                        .putShort((short) topic.length)
                        .put(topic)
                        .putInt(owned.size());
        owned.stream().mapToInt(TopicPartition::partition).sorted().forEach(bytes::putInt);
        byte[] written = new byte[bytes.flip().remaining()];
        bytes.get(written);
        return new OpaqueBytes(written);
    }

    /** Assigns partitions round-robin, and returns the assignments by member id. */
    Map<String, OpaqueBytes> assign(List<Participant> members, MetadataImage image) {
        List<String> ids = members.stream().map(Participant::memberId).sorted().toList();
        Map<String, List<Integer>> given = new HashMap<>();
        Map<Integer, String> readers = new HashMap<>();
        for (Participant member : members) {
            given.put(member.memberId(), new ArrayList<>());
            owned(member).forEach(p -> readers.put(p, member.memberId()));
        }
        int partitions =
                Objects.requireNonNull(image.topic(SimOwnership.ORDERS)).partitions().size();
        for (int p = 0; p < partitions && !ids.isEmpty(); p++) {
            String target = ids.get(p % ids.size());
            String reader = readers.getOrDefault(p, target);
            if (this == EAGER || reader.equals(target)) {
                Objects.requireNonNull(given.get(target)).add(p);
            }
        }
        Map<String, OpaqueBytes> written = new HashMap<>();
        given.forEach((id, numbers) ->
                written.put(
                        id,
                        new OpaqueBytes(
                                EmbeddedAssignment.write(
                                        PartitionSet.of(Map.of(SimOwnership.ORDERS_ID, numbers)),
                                        VERSION,
                                        image))));
        return written;
    }

    private static List<Integer> owned(Participant member) {
        try {
            return EmbeddedSubscription.read(member.metadata().bytes())
                    .owned()
                    .getOrDefault(SimOwnership.ORDERS, List.of());
        } catch (MalformedConsumerProtocolException e) {
            throw new Violation("the leader is told nonsense: %s", e.getMessage());
        }
    }

    static Set<TopicPartition> read(OpaqueBytes assignment) {
        try {
            Set<TopicPartition> partitions = new HashSet<>();
            EmbeddedAssignment.read(assignment.bytes())
                    .partitions()
                    .forEach((topic, numbers) ->
                            numbers.forEach(p -> partitions.add(new TopicPartition(topic, p))));
            return partitions;
        } catch (MalformedConsumerProtocolException e) {
            throw new Violation("a member is assigned nonsense: %s", e.getMessage());
        }
    }
}

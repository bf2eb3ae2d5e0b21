package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.gateway.clusterclient.TopicPartition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Reads the partitions of consumers from the assignments that their leader wrote. Every version of
 * ConsumerProtocolAssignment starts with the fields of version 0, and only those are read:
 *
 * <pre>
 * version: int16, topics: int32 count, then each
 *     name: int16 length and UTF-8 bytes, partitions: int32 count, then int32 each
 * </pre>
 */
final class AssignedPartitions {

    private AssignedPartitions() {}

    /** Empty if the assignment is unknown; see {@link SubscribedTopics}. */
    static Set<TopicPartition> of(String protocolType, Collection<ClassicMember> members) {
        Set<TopicPartition> partitions = new HashSet<>();
        if (protocolType.equals(SubscribedTopics.CONSUMER)) {
            for (ClassicMember member : members) {
                byte[] assignment = member.assignment().bytes();
                if (assignment.length > 0) {
                    read(ByteBuffer.wrap(assignment), partitions);
                }
            }
        }
        return partitions;
    }

    /** Stops at the first bytes that are not valid in a consumer assignment. */
    static void read(ByteBuffer assignment, Set<TopicPartition> partitions) {
        try {
            assignment.getShort();
            int topics = assignment.getInt();
            for (int i = 0; i < topics; i++) {
                byte[] name = new byte[bounded(assignment.getShort(), assignment, 1)];
                assignment.get(name);
                String topic = new String(name, StandardCharsets.UTF_8);
                int count = bounded(assignment.getInt(), assignment, Integer.BYTES);
                for (int p = 0; p < count; p++) {
                    partitions.add(new TopicPartition(topic, assignment.getInt()));
                }
            }
        } catch (BufferUnderflowException notAnAssignment) {
            return;
        }
    }

    private static int bounded(int count, ByteBuffer rest, int bytesEach) {
        if (count < 0 || count > rest.remaining() / bytesEach) {
            throw new BufferUnderflowException();
        }
        return count;
    }
}

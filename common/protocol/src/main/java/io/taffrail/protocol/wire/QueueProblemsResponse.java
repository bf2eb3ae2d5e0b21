package io.taffrail.protocol.wire;

import java.util.List;

/** The queues that have a {@link QueueCounts#problem} in a partition that a broker leads. */
public record QueueProblemsResponse(List<QueueName> queues) implements FieldMessage {

    /** A share group's progress in a topic. */
    public record QueueName(String topic, String group) {}
}

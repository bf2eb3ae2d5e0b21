package io.taffrail.protocol.wire;

/**
 * Requests a {@link PartitionStatus} from a leader. Version 0: text, the topic; number, the
 * partition.
 */
public record PartitionStatusRequest(String topic, int partition) implements FieldMessage {}

package io.taffrail.gateway.coordinator.group.consumer;

/** Requests the description of one group. */
public record DescribeConsumerGroup(String groupId)
        implements ConsumerRequest<ConsumerGroupDescription> {}

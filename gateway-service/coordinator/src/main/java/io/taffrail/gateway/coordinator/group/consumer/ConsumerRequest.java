package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.GroupRequest;

/**
 * A request about a KIP-848 group.
 *
 * @param <R> the response type
 */
public sealed interface ConsumerRequest<R> extends GroupRequest<R>
        permits Heartbeat, DescribeConsumerGroup {}

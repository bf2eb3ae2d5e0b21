package io.taffrail.gateway.coordinator.group.classic;

/**
 * An assignment protocol that a member supports.
 *
 * @param name such as {@code range} or {@code cooperative-sticky}
 * @param metadata what the leader needs to know about the member under this protocol
 */
public record OfferedProtocol(String name, OpaqueBytes metadata) {}

package io.taffrail.gateway.coordinator.group.topology;

/** The sum of the changelog offsets of a task whose state a member has. */
public record TaskOffset(String subtopology, int partition, long offset) {
    public TaskOffset {
        TaskRole.requireValid(subtopology);
    }
}

package io.taffrail.gateway.coordinator.group.assign;

import java.util.Map;

/**
 * {@code uniform}: members get equal numbers of partitions where their subscriptions allow it, and
 * keep their previous partitions where balance allows it.
 */
final class UniformAssignor implements Assignor {

    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public Map<String, PartitionSet> assign(AssignmentInput input) {
        return input.isHomogeneous()
                ? HomogeneousAssignment.of(input)
                : new HeterogeneousAssignment(input).spread();
    }
}

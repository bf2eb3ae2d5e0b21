package io.taffrail.gateway.coordinator.group.assign;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Assigns partitions to members (KIP-848). Pure: equal inputs give equal results. */
public interface Assignor {

    /** All assignors. The first is the default, as in {@code group.consumer.assignors}. */
    List<Assignor> ALL = List.of(new UniformAssignor(), new RangeAssignor());

    /** The name that members set in {@code group.remote.assignor}. */
    String name();

    /** Each member's partitions. Every partition of a subscribed topic is assigned exactly once. */
    Map<String, PartitionSet> assign(AssignmentInput input);

    /** The assignor of that name, or null. */
    static @Nullable Assignor named(String name) {
        return ALL.stream().filter(a -> a.name().equals(name)).findFirst().orElse(null);
    }
}

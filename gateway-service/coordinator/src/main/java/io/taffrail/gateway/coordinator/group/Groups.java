package io.taffrail.gateway.coordinator.group;

import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The groups of a coordinator partition, by name. */
public final class Groups {

    private final TreeMap<String, Group> groups = new TreeMap<>();

    public @Nullable Group find(String groupId) {
        return groups.get(groupId);
    }

    public Group getOrCreate(String groupId) {
        return groups.computeIfAbsent(groupId, Group::new);
    }

    /** Returns a copy, because callers may create or delete groups while they iterate. */
    public List<Group> all() {
        return List.copyOf(groups.values());
    }

    /** Removes the group if it has neither a membership nor offsets. */
    public void removeIfUnused(String groupId) {
        Group group = groups.get(groupId);
        if (group != null && group.isUnused()) {
            groups.remove(groupId);
        }
    }
}

package io.taffrail.cli.setup;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requests that make some changes. Each leaves a state from which another run can continue.
 *
 * @param line 0 if the file does not name the resource
 * @param state whatever else identifies the targets, for the plan's id. It is never shown
 * @param group that of its queue or webhook, or null for another resource
 */
record Step(int line, List<Change> changes, String state, @Nullable String group, Task task) {

    Step(int line, List<Change> changes, String state, Task task) {
        this(line, changes, state, null, task);
    }

    interface Task {
        void run() throws InterruptedException;
    }

    /** The queues of one group share their settings. */
    boolean isIndependentOf(Step other) {
        return group != null && other.group != null && !group.equals(other.group);
    }

    boolean isDeletion() {
        return changes.stream().allMatch(each -> each.action() == Change.Action.DELETE);
    }

    @Override
    public String toString() {
        return changes.toString();
    }
}

package io.taffrail.cli.setup;

import java.util.List;

/**
 * The requests that make some changes. Each leaves a state from which another run can continue.
 *
 * @param line 0 if the file does not name the resource
 * @param state whatever else identifies the targets, for the plan's id. It is never shown
 */
record Step(int line, List<Change> changes, String state, Task task) {

    interface Task {
        void run() throws InterruptedException;
    }

    boolean isDeletion() {
        return changes.stream().allMatch(each -> each.action() == Change.Action.DELETE);
    }

    @Override
    public String toString() {
        return changes.toString();
    }
}

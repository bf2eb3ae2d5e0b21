package io.taffrail.gateway.coordinator.markers;

import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/**
 * The markers waiting to be sent to one node. A few requests are in flight at a time, and markers
 * that arrive meanwhile are batched into the next, so many small transactions cost few requests.
 */
final class NodeQueue {

    private static final int SLOTS = 4;
    private static final int PARTS_MAX = 500;

    private final Deque<Part> waiting = new ArrayDeque<>();
    private final BitSet busy = new BitSet(SLOTS);

    /** The partitions of one transaction that need a marker at this node. */
    record Part(PendingMarkers delivery, List<TopicPartition> partitions) {}

    void add(Part part) {
        waiting.add(part);
    }

    /** A free slot, or -1 when there is none or nothing to send. */
    int takeSlot() {
        int slot = busy.nextClearBit(0);
        if (waiting.isEmpty() || slot >= SLOTS) {
            return -1;
        }
        busy.set(slot);
        return slot;
    }

    void freeSlot(int slot) {
        busy.clear(slot);
    }

    List<Part> takeParts() {
        List<Part> taken = new ArrayList<>();
        while (!waiting.isEmpty() && taken.size() < PARTS_MAX) {
            taken.add(waiting.remove());
        }
        return taken;
    }
}

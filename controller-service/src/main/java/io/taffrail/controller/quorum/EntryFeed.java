package io.taffrail.controller.quorum;

import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the most recent entries for the nodes that follow the log, and notifies waiting fetches.
 * Written by the thread that applies the log and read by any thread, under a briefly held lock. A
 * follower that is behind the retained entries receives the whole image.
 */
public final class EntryFeed implements MetadataLog.Listener {

    /** Limits one response, so that catching up cannot exhaust a node's memory. */
    private static final int RESPONSE_EVENTS_MAX = 20_000;

    private final int eventsMax;
    private final ArrayDeque<MetadataEntry> recent = new ArrayDeque<>();
    private final Map<Long, Runnable> waiting = new HashMap<>();
    private int recentEvents;
    private long nextTicket;
    // Entries up to this index may have been evicted.
    private long floorIndex;

    /**
     * @param eventsMax the number of events to keep; the last entry is kept regardless of its size
     */
    public EntryFeed(int eventsMax) {
        this.eventsMax = eventsMax;
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        if (entry.events().isEmpty()) {
            return;
        }
        List<Runnable> callbacks;
        synchronized (this) {
            recent.addLast(entry);
            recentEvents += entry.events().size();
            while (recentEvents > eventsMax && recent.size() > 1) {
                MetadataEntry oldest = recent.removeFirst();
                recentEvents -= oldest.events().size();
                floorIndex = oldest.index();
            }
            callbacks = takeCallbacks();
        }
        callbacks.forEach(Runnable::run);
    }

    @Override
    public void onSnapshot(MetadataImage image) {
        List<Runnable> callbacks;
        synchronized (this) {
            recent.clear();
            recentEvents = 0;
            floorIndex = image.appliedIndex();
            callbacks = takeCallbacks();
        }
        callbacks.forEach(Runnable::run);
    }

    @Override
    public void onLeadership(boolean isLeader) {
        List<Runnable> callbacks;
        synchronized (this) {
            callbacks = takeCallbacks();
        }
        callbacks.forEach(Runnable::run);
    }

    /**
     * The consecutive entries after the index, oldest first. Returns an empty list if there are
     * none yet, and an empty optional if they were evicted and the follower needs the whole image.
     */
    public synchronized Optional<List<MetadataEntry>> after(long index) {
        if (index < floorIndex) {
            return Optional.empty();
        }
        // Searches from the end, because most followers lack only the latest entries.
        var missing = new ArrayDeque<MetadataEntry>();
        var newestFirst = recent.descendingIterator();
        while (newestFirst.hasNext()) {
            MetadataEntry entry = newestFirst.next();
            if (entry.index() <= index) {
                break;
            }
            missing.addFirst(entry);
        }
        var entries = new ArrayList<MetadataEntry>();
        int events = 0;
        for (MetadataEntry entry : missing) {
            events += entry.events().size();
            if (!entries.isEmpty() && events > RESPONSE_EVENTS_MAX) {
                break;
            }
            entries.add(entry);
        }
        return Optional.of(entries);
    }

    /**
     * Runs the callback once when there is an entry after the index, or immediately if there
     * already is one.
     *
     * @return a ticket for cancelling the wait
     */
    public long notifyAfter(long index, Runnable callback) {
        long ticket;
        synchronized (this) {
            ticket = nextTicket++;
            boolean isAvailable =
                    index < floorIndex || (!recent.isEmpty() && recent.getLast().index() > index);
            if (!isAvailable) {
                waiting.put(ticket, callback);
                return ticket;
            }
        }
        callback.run();
        return ticket;
    }

    public synchronized void stopWaiting(long ticket) {
        waiting.remove(ticket);
    }

    private List<Runnable> takeCallbacks() {
        List<Runnable> callbacks = new ArrayList<>(waiting.values());
        waiting.clear();
        return callbacks;
    }
}

package io.taffrail.kernel.metadata;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Tells waiting requests when their {@link Duty} has ended. Thread-safe. */
public final class DutyWatch {

    private final Supplier<MetadataImage> images;
    private final Set<Entry> waiting = new LinkedHashSet<>();

    /**
     * @param images never older than the metadata from which a duty was taken
     */
    public DutyWatch(Supplier<MetadataImage> images) {
        this.images = images;
    }

    /** One request. Close it when the request is complete. */
    public final class Entry implements AutoCloseable {
        private final Duty duty;
        private final Runnable onEnded;

        private Entry(Duty duty, Runnable onEnded) {
            this.duty = duty;
            this.onEnded = onEnded;
        }

        private void check() {
            if (duty.hasEnded(images.get()) && remove(this)) {
                onEnded.run();
            }
        }

        @Override
        public void close() {
            remove(this);
        }
    }

    /**
     * @param onEnded runs at most once, and at once if the duty has already ended; must not block
     */
    public Entry watch(Duty duty, Runnable onEnded) {
        var entry = new Entry(duty, onEnded);
        synchronized (this) {
            waiting.add(entry);
        }
        entry.check();
        return entry;
    }

    /** Call it after every change of the metadata. */
    public void check() {
        List<Entry> all;
        synchronized (this) {
            all = List.copyOf(waiting);
        }
        all.forEach(Entry::check);
    }

    private synchronized boolean remove(Entry entry) {
        return waiting.remove(entry);
    }
}

package io.taffrail.protocol.link;

import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.wire.FollowMetadataResponse;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The metadata received from the controllers, and its listeners. The image only moves forward,
 * whichever controller responds, so it is kept apart from the link, which restarts with each
 * controller.
 *
 * <p>Only the link's loop writes; any thread may read.
 */
final class FollowedImage {

    private static final long NOTHING_KNOWN = -1;

    /** The loop also sends the heartbeats, so it must not be busy with listeners for long. */
    private static final int STEP_ENTRIES_MAX = 128;

    private final Loop loop;
    private final Consumer<MetadataImage> first;
    private final List<Consumer<MetadataImage>> listeners = new CopyOnWriteArrayList<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;

    /**
     * @param first receives each image before any other thread can read it
     */
    FollowedImage(Loop loop, Consumer<MetadataImage> first) {
        this.first = first;
        this.loop = loop;
    }

    /** Empty before the first response. */
    MetadataImage current() {
        return image;
    }

    /**
     * The index of the last applied log entry, in the form that a FollowMetadata request expects.
     */
    long knownIndex() {
        return image.appliedIndex() == 0 ? NOTHING_KNOWN : image.appliedIndex();
    }

    void listen(Consumer<MetadataImage> listener) {
        loop.execute(() -> {
            listeners.add(listener);
            listener.accept(image);
        });
    }

    CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
        var waiting = new CompletableFuture<Boolean>();
        loop.execute(() -> {
            Consumer<MetadataImage> listener =
                    current -> {
                        if (wanted.test(current)) {
                            waiting.complete(true);
                        }
                    };
            listeners.add(listener);
            Loop.Timer timeout = loop.schedule(timeoutMs, () -> waiting.complete(false));
            waiting.whenComplete((satisfied, failure) -> {
                timeout.cancel();
                listeners.remove(listener);
            });
            listener.accept(image);
        });
        return waiting;
    }

    /**
     * Applies any newer metadata and notifies the listeners. Runs on the loop.
     *
     * @param onApplied runs on the loop afterwards
     */
    void apply(FollowMetadataResponse response, Runnable onApplied) {
        if (response.isSnapshot()) {
            advanceTo(response.image());
            onApplied.run();
        } else {
            applyStep(response.entries().iterator(), onApplied);
        }
    }

    private void applyStep(Iterator<MetadataEntry> entries, Runnable onApplied) {
        MetadataImage after = image;
        for (int applied = 0; applied < STEP_ENTRIES_MAX && entries.hasNext(); ) {
            MetadataEntry entry = entries.next();
            if (entry.index() > after.appliedIndex()) {
                after = after.evolve(entry);
                applied++;
            }
        }
        advanceTo(after);
        if (entries.hasNext()) {
            loop.execute(() -> applyStep(entries, onApplied));
        } else {
            onApplied.run();
        }
    }

    /** Ignores an older image: two requests may be in flight, and respond in either order. */
    void advanceTo(MetadataImage next) {
        if (next.appliedIndex() > image.appliedIndex()) {
            first.accept(next);
            image = next;
            for (Consumer<MetadataImage> listener : listeners) {
                listener.accept(next);
            }
        }
    }
}

package io.taffrail.gateway.link;

import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** In-memory metadata that the test changes. */
abstract class MemoryMetadata implements ClusterMetadata {

    private final List<Consumer<MetadataImage>> listeners = new CopyOnWriteArrayList<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private volatile boolean isHidden;
    private long index;

    /** Applies the event, as if a controller had decided it. */
    public synchronized void apply(MetadataEvent event) {
        image = image.evolve(event, ++index);
        listeners.forEach(listener -> listener.accept(image));
    }

    /** While set, the cluster is unknown, as before the first controller response. */
    public void hide(boolean isHidden) {
        this.isHidden = isHidden;
    }

    @Override
    public MetadataImage image() {
        return isHidden ? MetadataImage.EMPTY : image;
    }

    /** The actual metadata, even while it is hidden. */
    MetadataImage decided() {
        return image;
    }

    @Override
    public void listen(Consumer<MetadataImage> listener) {
        listeners.add(listener);
        listener.accept(image);
    }

    @Override
    public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
        var reached = new CompletableFuture<Boolean>();
        listen(now -> {
            if (wanted.test(now)) {
                reached.complete(true);
            }
        });
        return reached.completeOnTimeout(false, timeoutMs, TimeUnit.MILLISECONDS);
    }
}

package io.taffrail.protocol.server;

import io.taffrail.kernel.metadata.Endpoint;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The Kafka listener of a process with several roles. One role opens it; the others, its
 * registered, register their handlers before it opens and receive its addresses afterwards. This
 * decouples services that do not import each other. Thread-safe.
 */
public final class SharedListener {

    private final List<ApiHandler> registered = new CopyOnWriteArrayList<>();
    private final CompletableFuture<List<Endpoint>> opened = new CompletableFuture<>();

    /**
     * Registers handlers, which take precedence over those of the listener's own role. Call it
     * before the listener opens.
     */
    public void register(Collection<? extends ApiHandler> handlers) {
        if (opened.isDone()) {
            throw new IllegalStateException(
                    "the listener is already open: register handlers before the roles start");
        }
        registered.addAll(handlers);
    }

    /** The handlers of registered, for the role that opens the listener. */
    public List<ApiHandler> handlers() {
        return List.copyOf(registered);
    }

    /** Reports that the listener is open at these advertised endpoints. */
    public void openedAt(List<Endpoint> advertised) {
        opened.complete(List.copyOf(advertised));
    }

    /** Completes with the listener's advertised endpoints. */
    public CompletableFuture<List<Endpoint>> opened() {
        return opened.copy();
    }
}

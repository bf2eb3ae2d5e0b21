package io.taffrail.protocol.server;

import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.runtime.ThreadCounts;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.OwnListener;
import io.taffrail.protocol.wire.PipeListener;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka listener of a process with several roles. One role opens it; the others register their
 * handlers before it opens and receive its addresses afterwards. This decouples services that do
 * not import each other. Thread-safe.
 */
public final class SharedListener implements OwnListener {

    private final List<ApiHandler> registered = new CopyOnWriteArrayList<>();
    private final CompletableFuture<List<Endpoint>> opened = new CompletableFuture<>();
    private volatile Map<NodeAddress, PipeListener> pipes = Map.of();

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

    /** The registered handlers, for the role that opens the listener. */
    public List<ApiHandler> handlers() {
        return List.copyOf(registered);
    }

    /** Lets the roles use pipes for that address, if it leads directly to the server. */
    public void offerPipes(WireServer server, NodeAddress advertised) {
        // As in a client, one more loop serves the connections that carry no records.
        int threads = 1 + ThreadCounts.OF_PROCESS.partitionLoops();
        if (server.listenForPipes(advertised, threads) instanceof PipeListener listener) {
            pipes = Map.of(advertised, listener);
        }
    }

    @Override
    public @Nullable PipeListener pipesAt(NodeAddress address) {
        PipeListener listener = pipes.get(address);
        return listener != null && listener.isOpen() ? listener : null;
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

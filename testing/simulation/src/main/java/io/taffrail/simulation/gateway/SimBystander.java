package io.taffrail.simulation.gateway;

import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.kernel.runtime.Sleeper;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * A second client that follows the topic, so that the gateway's cache is filled before a reader
 * connects. It stays blocked, because a shared fetch wakes its subscribers in a nondeterministic
 * order.
 */
final class SimBystander extends SimSink {
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Sleeper threads;

    SimBystander(Sleeper threads) {
        this.threads = threads;
    }

    void follow(Subscriptions subscriptions, SubscribeOptions options) {
        threads.start(() ->
                subscriptions
                        .open(options, Credit.unlimited())
                        .accept(
                                found -> subscriptions.runner(options, found, this).start(),
                                _ -> {}));
    }

    void disconnect() {
        ended.complete(null);
    }

    @Override
    public boolean hasRoom() throws IOException {
        threads.await(ended, Integer.MAX_VALUE);
        throw new IOException("the client has disconnected");
    }

    @Override
    public int records(
            FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume) {
        return from;
    }

    @Override
    public void flush() {}
}

package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.consume.ReaderStart;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.rest.connection.StreamConnection;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.gateway.stream.SubscriptionRunner;
import io.taffrail.gateway.stream.Subscriptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/**
 * The records of a subscription as the body of a streaming response. It uses a thread only while
 * there are records to send.
 */
final class RecordStream implements StreamConnection.Body {

    /** The browser's reconnection delay. */
    private static final String RETRY = "retry: 2000\n";

    static final byte[] RECONNECT = (RETRY + "\n").getBytes(StandardCharsets.US_ASCII);

    private final Subscriptions subscriptions;
    private final GroupServices groups;
    private final Spool spool;
    private final SubscribeOptions options;
    private final ReaderStart reader;
    private final boolean isEvents;
    private volatile Runnable stop = () -> {};
    private volatile Runnable suspend = () -> {};

    RecordStream(
            Subscriptions subscriptions,
            GroupServices groups,
            SubscribeOptions options,
            ReaderStart reader,
            Spool spool,
            boolean isEvents) {
        this.spool = spool;
        this.subscriptions = subscriptions;
        this.groups = groups;
        this.options = options;
        this.reader = reader;
        this.isEvents = isEvents;
    }

    @Override
    public CompletableFuture<Void> start(OutputStream out) {
        try {
            if (isEvents) {
                out.write(opening());
                out.flush();
            }
        } catch (IOException e) {
            // The client may have seen the response, so a member must still commit its start
            // position.
            CompletableFuture<Void> ended = subscribe(out);
            stop();
            return ended.thenCompose(_ -> CompletableFuture.failedFuture(e));
        }
        return subscribe(out);
    }

    private CompletableFuture<Void> subscribe(OutputStream out) {
        var sink = new HttpStreamSink(out, isEvents, spool, null);
        return switch (reader) {
            case ReaderStart.Alone(Subscription subscription) -> {
                SubscriptionRunner alone = subscriptions.runner(options, subscription, sink);
                stop = alone::stop;
                CompletableFuture<Void> left = groups.streams().opened(alone::stop);
                yield alone.start()
                        .whenComplete((_, _) -> left.complete(null))
                        .thenCompose(_ -> outcome(options, alone));
            }
            case ReaderStart.Member joining -> {
                GroupSubscription member =
                        groups.open(
                                options, joining, sink, (_, position) -> sink.position(position));
                stop = member::stop;
                suspend = member::suspend;
                yield member.start().thenCompose(_ -> outcome(options, member.runner()));
            }
        };
    }

    /**
     * An NDJSON stream that ends before its limit omits the last chunk, so that the client does not
     * treat it as complete.
     */
    static CompletableFuture<Void> outcome(SubscribeOptions options, SubscriptionRunner runner) {
        boolean isCutShort =
                options.encoding().framing() == Framing.LINE
                        && options.recordsMax() != SubscribeOptions.NO_LIMIT
                        && !runner.isComplete();
        return isCutShort
                ? CompletableFuture.failedFuture(
                        new IncompleteResponseException("the stream ended before its limit"))
                : CompletableFuture.completedFuture(null);
    }

    /**
     * Releases a member's partitions until the write completes. The connection stays open, because
     * its buffers hold committed records.
     */
    @Override
    public void stalled() {
        suspend.run();
    }

    /** The id lets a client resume if it is disconnected before its first record. */
    private byte[] opening() {
        return reader instanceof ReaderStart.Alone(Subscription subscription)
                ? (RETRY + "id: " + subscription.resumeToken() + "\n\n")
                        .getBytes(StandardCharsets.UTF_8)
                : RECONNECT;
    }

    @Override
    public void stop() {
        stop.run();
    }

    /**
     * A disconnected member would otherwise keep its partitions and commit the records sent to it.
     */
    @Override
    public void inputEnded() {
        if (reader instanceof ReaderStart.Member) {
            stop();
        }
    }
}

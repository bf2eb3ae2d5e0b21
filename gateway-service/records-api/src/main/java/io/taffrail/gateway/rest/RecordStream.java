package io.taffrail.gateway.rest;

import io.taffrail.gateway.consume.GroupOptions;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.consume.GroupSubscription.Notices;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.gateway.stream.SubscriptionRunner;
import io.taffrail.gateway.stream.Subscriptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The records of a subscription as the body of an answer that stays open. It uses a thread only
 * while there are records to send; a member of a group always has one.
 */
final class RecordStream implements StreamConnection.Body {

    /** How soon a browser connects again. */
    private static final String RETRY = "retry: 2000\n";

    static final byte[] RECONNECT = (RETRY + "\n").getBytes(StandardCharsets.US_ASCII);

    private final Subscriptions subscriptions;
    private final GroupServices groups;
    private final Spool spool;
    private final SubscribeOptions options;
    private final Reader reader;
    private final boolean isEvents;
    private volatile @Nullable SubscriptionRunner runner;

    /** The reader: a single one with known positions, or a member of a group. */
    sealed interface Reader {
        record Alone(Subscription subscription) implements Reader {}

        record Member(GroupOptions group) implements Reader {}
    }

    RecordStream(
            Subscriptions subscriptions,
            GroupServices groups,
            SubscribeOptions options,
            Reader reader,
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
            return CompletableFuture.failedFuture(e);
        }
        var sink = new HttpStreamSink(out, isEvents, spool);
        return switch (reader) {
            case Reader.Alone(Subscription subscription) -> {
                SubscriptionRunner alone = subscriptions.runner(options, subscription, sink);
                runner = alone;
                CompletableFuture<Void> left = groups.streams().opened(alone::stop);
                yield alone.start().whenComplete((_, _) -> left.complete(null));
            }
            case Reader.Member(GroupOptions group) -> {
                GroupSubscription member =
                        groups.open(options, group, Credit.unlimited(), sink, Notices.NONE);
                runner = member.runner();
                var ended = new CompletableFuture<Void>();
                Thread.ofVirtual().name("member").start(() -> run(member, ended));
                yield ended;
            }
        };
    }

    /** The id lets a client resume that is disconnected before its first record. */
    private byte[] opening() {
        return reader instanceof Reader.Alone(Subscription subscription)
                ? (RETRY + "id: " + subscription.resumeToken() + "\n\n")
                        .getBytes(StandardCharsets.UTF_8)
                : RECONNECT;
    }

    private static void run(GroupSubscription member, CompletableFuture<Void> ended) {
        try {
            member.run();
            ended.complete(null);
        } catch (IOException e) {
            ended.completeExceptionally(e);
        } finally {
            // A bug, which the thread's handler reports.
            ended.completeExceptionally(new IllegalStateException("the member failed"));
        }
    }

    @Override
    public void stop() {
        SubscriptionRunner running = runner;
        if (running != null) {
            running.stop();
        }
    }
}

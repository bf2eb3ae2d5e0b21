package io.taffrail.gateway.ws;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.NewRecord;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the responses to a socket's produce requests in request order. A dedicated thread waits for
 * each result in turn. When too many responses are pending, the socket stops reading input.
 */
final class Replies {

    private static final int PENDING_MAX = 1024;

    private final Socket socket;
    private final ArrayBlockingQueue<Reply> pending = new ArrayBlockingQueue<>(PENDING_MAX);
    private final Thread writer;

    // Guarded by this.
    private int unsent;
    private boolean hasEnded;

    private sealed interface Reply {}

    private record Outcome(String id, List<NewRecord> records, AwaitedDeliveries deliveries)
            implements Reply {}

    private record Ready(JsonBytes frame) implements Reply {}

    private record Later(CompletableFuture<JsonBytes> frame) implements Reply {}

    Replies(Socket socket) {
        this.socket = socket;
        this.writer = Thread.ofVirtual().name("replies").start(this::run);
    }

    void add(String id, List<NewRecord> records, AwaitedDeliveries deliveries) {
        // A response needs only the timestamps, and the data of rejected records is not counted
        // anywhere.
        List<NewRecord> withoutData =
                records.stream()
                        .map(each ->
                                new NewRecord(
                                                null,
                                                null,
                                                List.of(),
                                                each.partition(),
                                                each.timestampMs())
                                        .withDelay(each.delay()))
                        .toList();
        add(new Outcome(id, withoutData, deliveries));
    }

    /** Sends a frame after the responses to all earlier requests. */
    void add(JsonBytes frame) {
        add(new Ready(frame));
    }

    /** Sends a frame that is built when its result is known, in the same order. */
    void add(CompletableFuture<JsonBytes> frame) {
        add(new Later(frame));
    }

    /** Blocks until no response is pending, or the socket has closed. */
    synchronized void awaitSent() throws InterruptedException {
        while (unsent > 0 && !hasEnded) {
            wait();
        }
    }

    private synchronized void count(int change) {
        unsent += change;
        if (unsent == 0) {
            notifyAll();
        }
    }

    private synchronized void end() {
        hasEnded = true;
        notifyAll();
    }

    private void add(Reply reply) {
        count(1);
        try {
            pending.put(reply);
        } catch (InterruptedException e) {
            count(-1);
            Thread.currentThread().interrupt();
        }
    }

    void stop() {
        writer.interrupt();
    }

    private void run() {
        try {
            while (true) {
                send(pending.take());
                count(-1);
            }
        } catch (IOException | InterruptedException e) {
            // The socket has closed. The records that it sent are still written.
            pending.clear();
        } finally {
            end();
        }
    }

    private void send(Reply reply) throws IOException, InterruptedException {
        switch (reply) {
            case Ready ready -> socket.send(ready.frame());
            case Later later -> socket.send(later.frame().join());
            case Outcome outcome -> {
                outcome.deliveries().await();
                socket.send(
                        ServerFrames.produced(
                                outcome.id(), outcome.records(), outcome.deliveries()));
            }
        }
    }
}

package io.taffrail.gateway.ws;

import io.taffrail.gateway.json.JsonBytes;
import java.io.IOException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Frames from threads that must not block on a client. They are sent in their order, since a client
 * takes the later of two answers as the present state. Any thread. The connection of a client that
 * leaves a thousand frames unread is closed.
 */
final class NoticeQueue {

    private static final int WAITING_MAX = 1_000;

    private final Socket socket;
    private final ConcurrentLinkedQueue<JsonBytes> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();

    NoticeQueue(Socket socket) {
        this.socket = socket;
    }

    void send(JsonBytes frame) {
        waiting.add(frame);
        int before = count.getAndIncrement();
        if (before == 0) {
            Thread.ofVirtual().name("notices").start(this::sendAll);
        } else if (before == WAITING_MAX) {
            socket.disconnect();
        }
    }

    private void sendAll() {
        do {
            JsonBytes next = waiting.remove();
            try {
                socket.send(next);
            } catch (IOException e) {
                socket.disconnect();
            }
        } while (count.decrementAndGet() > 0);
    }
}

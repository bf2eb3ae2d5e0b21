package io.taffrail.gateway.ws;

import io.taffrail.gateway.json.JsonBytes;
import java.io.IOException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Queues frames from threads that must not block on a client. Frames are sent in order, because a
 * client treats the later of two responses as the current state. Thread-safe. The queue stays
 * short: the socket spools unread output, and then stops reading the commands that cause more.
 */
final class NoticeQueue {

    /** Queued frames are combined into writes of about this size. */
    private static final int WRITE_BYTES = 16 * 1024;

    private final Socket socket;
    private final ConcurrentLinkedQueue<JsonBytes> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();

    NoticeQueue(Socket socket) {
        this.socket = socket;
    }

    void send(JsonBytes frame) {
        waiting.add(frame);
        if (count.getAndIncrement() == 0) {
            Thread.ofVirtual().name("notices").start(this::sendAll);
        }
    }

    /** Blocks until the queued frames have been passed to the socket. */
    synchronized void awaitSent() throws InterruptedException {
        while (count.get() > 0) {
            wait();
        }
    }

    private void sendAll() {
        var frames = new JsonBytes(256);
        int taken;
        do {
            frames.clear();
            for (taken = 0; taken < count.get() && frames.size() < WRITE_BYTES; taken++) {
                WebSocketFrames.text(frames, waiting.remove());
            }
            try {
                socket.sendFrames(frames.array(), frames.size());
            } catch (IOException e) {
                // The socket has closed.
            }
        } while (count.addAndGet(-taken) > 0);
        synchronized (this) {
            notifyAll();
        }
    }
}

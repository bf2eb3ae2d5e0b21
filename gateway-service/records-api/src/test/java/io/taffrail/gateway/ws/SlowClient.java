package io.taffrail.gateway.ws;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** A connection that accepts only as many bytes as the test allows. */
final class SlowClient implements SocketOutput {

    private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
    volatile int room;
    volatile int resumed;
    volatile boolean isDisconnected;

    SlowClient(int room) {
        this.room = room;
    }

    @Override
    public synchronized int offer(byte[] bytes, int from, int length) {
        int count = Math.min(room, length);
        room -= count;
        taken.write(bytes, from, count);
        return count;
    }

    @Override
    public synchronized void resumeInput() {
        resumed++;
    }

    @Override
    public void disconnect() {
        isDisconnected = true;
    }

    byte[] bytes() {
        return taken.toByteArray();
    }

    String text() {
        return taken.toString(StandardCharsets.ISO_8859_1);
    }
}

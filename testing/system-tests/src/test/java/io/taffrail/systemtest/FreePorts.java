package io.taffrail.systemtest;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for nodes that need theirs before they start. They are below the ephemeral port range, and
 * separate from those of concurrent test processes, so nothing else takes them in between.
 */
public final class FreePorts {

    private static final int SPAN = 500;
    private static final int FIRST = 29_000 + SPAN * Integer.getInteger("test.fork", 0);
    private static final AtomicInteger NEXT = new AtomicInteger();

    private FreePorts() {}

    /** A port that this process has not handed out, until all others have been used. */
    public static int next() {
        for (int i = 0; i < SPAN; i++) {
            int port = FIRST + NEXT.getAndIncrement() % SPAN;
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no port is free from " + FIRST + " on");
    }

    /** The first of two consecutive ports. */
    public static synchronized int nextPair() {
        int first = next();
        for (int second = next(); second != first + 1; second = next()) {
            first = second;
        }
        return first;
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}

package io.taffrail.protocol.server;

/** Identifies a connection beyond one request. */
public interface ConnectionHandle {

    /** Whether it is still open. Any thread. */
    boolean isActive();
}

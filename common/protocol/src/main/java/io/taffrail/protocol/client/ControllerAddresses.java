package io.taffrail.protocol.client;

import java.util.List;

/**
 * The controllers' addresses, for services that share a process with a controller. It may bind to
 * any free port, so its address is known only once it listens.
 */
@FunctionalInterface
public interface ControllerAddresses {

    /** A live, thread-safe list that is never empty. Do not copy it. */
    List<NodeAddress> get();
}

package io.taffrail.copy.kafka;

import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;

/** Carries requests to the nodes of a cluster: over sockets, or in a simulation. */
public interface Connections extends AutoCloseable {

    List<NodeAddress> bootstrapServers();

    /**
     * Blocks until the response has arrived. If a thread sends two requests in a row to a node that
     * restarts between them, the second fails.
     */
    ApiMessage send(NodeAddress node, ApiMessage request, short version) throws IOException;

    @Override
    default void close() {}
}

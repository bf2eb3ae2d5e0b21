package io.taffrail.copy.kafka;

import io.taffrail.copy.run.Run;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Chooses a node for a request that any can serve, and avoids those that have just failed. */
final class NodeChoice {

    private final Run run;

    /** When a request to each node last failed. A frozen one costs a whole timeout each time. */
    private final Map<NodeAddress, Long> failedMs = new ConcurrentHashMap<>();

    NodeChoice(Run run) {
        this.run = run;
    }

    void onFailure(NodeAddress node) {
        failedMs.put(node, run.stopwatchMs());
    }

    NodeAddress among(List<NodeAddress> all) throws IOException {
        failedMs.values().removeIf(atMs -> run.stopwatchMs() - atMs > run.limits().timeoutMs() / 8);
        List<NodeAddress> working =
                all.stream().filter(node -> !failedMs.containsKey(node)).toList();
        List<NodeAddress> nodes = working.isEmpty() ? all : working;
        if (nodes.isEmpty()) {
            throw new IOException("no broker is up");
        }
        // At random, because a fixed rotation could keep pairing two calls with the same nodes.
        return nodes.get(Byte.toUnsignedInt(run.randomBytes(1)[0]) % nodes.size());
    }
}

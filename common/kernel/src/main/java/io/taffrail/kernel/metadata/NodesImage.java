package io.taffrail.kernel.metadata;

import io.taffrail.kernel.fault.Invariant;
import io.taffrail.kernel.metadata.MetadataEvent.NodeEvent;
import io.taffrail.kernel.metadata.MetadataEvent.NodeFenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.NodeShutdownBegun;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnfenced;
import io.taffrail.kernel.metadata.MetadataEvent.NodeUnregistered;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** The brokers and gateways of a {@link MetadataImage}, by id. */
final class NodesImage {

    static final NodesImage EMPTY = new NodesImage(TreePMap.empty());

    private final TreePMap<Integer, NodeImage> nodes;

    private NodesImage(TreePMap<Integer, NodeImage> nodes) {
        this.nodes = nodes;
    }

    @Nullable NodeImage node(int id) {
        return nodes.get(id);
    }

    Collection<NodeImage> all() {
        return nodes.values();
    }

    List<NodeImage> alive(NodeRole role) {
        return nodes.values().stream().filter(n -> n.role() == role && !n.fenced()).toList();
    }

    NodesImage evolve(NodeEvent event) {
        return switch (event) {
            case NodeRegistered registered -> with(registered.node());
            case NodeFenced fenced -> with(existing(fenced.nodeId()).withFenced(true));
            case NodeUnfenced unfenced -> with(existing(unfenced.nodeId()).withFenced(false));
            case NodeShutdownBegun begun -> with(existing(begun.nodeId()).inShutdown());
            case NodeUnregistered gone -> new NodesImage(nodes.minus(gone.nodeId()));
        };
    }

    private NodesImage with(NodeImage node) {
        return new NodesImage(nodes.plus(node.id(), node));
    }

    private NodeImage existing(int id) {
        NodeImage node = nodes.get(id);
        Invariant.check(node != null, "an event refers to unknown node %d", id);
        return Objects.requireNonNull(node);
    }
}

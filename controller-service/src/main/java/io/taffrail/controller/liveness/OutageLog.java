package io.taffrail.controller.liveness;

import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.NodeEvent;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs an outage in a few lines, whatever the number of partitions: which node is gone, what has
 * moved, and when the node has returned and is in sync. Every controller tracks this, because any
 * may be the active one when the node returns. Owned by the thread that applies the log.
 */
public final class OutageLog implements MetadataLog.Listener {

    private final BiConsumer<Level, String> out;
    private final Map<Integer, Long> goneSinceMs = new HashMap<>();

    /** The partitions whose ISR each broker has left, by topic. */
    private final Map<Integer, Map<UUID, Set<Integer>>> behind = new TreeMap<>();

    private volatile boolean isLeader;

    public OutageLog() {
        this((level, line) -> LoggerFactory.getLogger(OutageLog.class).atLevel(level).log(line));
    }

    OutageLog(BiConsumer<Level, String> out) {
        this.out = out;
    }

    @Override
    public void onApplied(MetadataEntry entry, MetadataImage before, MetadataImage after) {
        for (MetadataEvent event : entry.events()) {
            if (event instanceof PartitionChanged changed) {
                track(changed, before, after);
            } else if (event instanceof TopicDeleted deleted) {
                behind.values()
                        .removeIf(topics ->
                                topics.remove(deleted.topicId()) != null && topics.isEmpty());
            }
        }
        if (entry.events().stream().anyMatch(NodeEvent.class::isInstance)) {
            before.nodes().forEach(node -> compare(node, entry, before, after));
        }
    }

    private void compare(
            NodeImage node, MetadataEntry entry, MetadataImage before, MetadataImage after) {
        NodeImage now = after.node(node.id());
        if (now == null) {
            goneSinceMs.remove(node.id());
            behind.remove(node.id());
        } else if (node.isActive() && !now.isActive() && !isOnlyProcess(node, before)) {
            goneSinceMs.put(node.id(), entry.timeMs());
            log(
                    now.fenced() ? Level.WARN : Level.INFO,
                    "%s is %s: %s"
                            .formatted(
                                    name(node),
                                    now.fenced() ? "fenced" : "shutting down",
                                    moved(node, entry, before)));
        } else if (now.isActive() && goneSinceMs.remove(node.id()) instanceof Long sinceMs) {
            log(
                    Level.INFO,
                    "%s has returned after %d s"
                            .formatted(name(now), Math.max(0, entry.timeMs() - sinceMs) / 1_000));
        }
    }

    /** A standalone node need not be told of its own restart. */
    private static boolean isOnlyProcess(NodeImage node, MetadataImage image) {
        return image.nodes().size() <= 2 && JoinedNode.sibling(image, node).isPresent();
    }

    private static String name(NodeImage node) {
        Endpoint at = node.endpoint(Endpoint.KAFKA);
        return (node.role() == NodeRole.BROKER ? "broker " : "gateway ")
                + node.id()
                + (at == null ? "" : " at " + at.host() + ":" + at.port());
    }

    private static String moved(NodeImage node, MetadataEntry entry, MetadataImage before) {
        boolean isBroker = node.role() == NodeRole.BROKER;
        ToIntFunction<PartitionImage> owner =
                isBroker ? PartitionImage::leader : PartitionImage::coordinator;
        Map<Integer, Integer> counts = new TreeMap<>();
        for (MetadataEvent event : entry.events()) {
            if (event instanceof PartitionChanged(UUID topicId, PartitionImage now, _)
                    && before.partition(topicId, now.partition()) instanceof PartitionImage old
                    && owner.applyAsInt(old) == node.id()
                    && owner.applyAsInt(now) != node.id()) {
                counts.merge(owner.applyAsInt(now), 1, Integer::sum);
            }
        }
        var parts =
                new StringJoiner(
                                ", ",
                                "of the partitions that it "
                                        + (isBroker ? "led, " : "coordinated, "),
                                "")
                        .setEmptyValue("no partition has moved");
        counts.forEach((id, count) ->
                parts.add(count + (id < 0 ? " went offline" : " moved to node " + id)));
        return parts.toString();
    }

    private void track(PartitionChanged changed, MetadataImage before, MetadataImage after) {
        PartitionImage now = changed.partition();
        TopicImage topic = before.topic(changed.topicId());
        if (topic == null || !(topic.partition(now.partition()) instanceof PartitionImage old)) {
            return;
        }
        for (int id : old.replicas()) {
            boolean isActive = after.node(id) instanceof NodeImage node && node.isActive();
            if (now.isr().contains(id) || !now.hasReplica(id)) {
                if (catchUp(id, topic.id(), now.partition()) && isActive) {
                    log(Level.INFO, "broker %d is in sync again".formatted(id));
                }
            } else if (old.isr().contains(id) && old.replicas().size() > 1) {
                if (isActive && !behind.containsKey(id)) {
                    log(
                            Level.WARN,
                            "broker %d is out of sync, first in %s-%d"
                                    .formatted(id, topic.name(), now.partition()));
                }
                behind.computeIfAbsent(id, _ -> new HashMap<>())
                        .computeIfAbsent(topic.id(), _ -> new HashSet<>())
                        .add(now.partition());
            }
        }
    }

    /** Returns whether it was the last partition in which the broker was behind. */
    private boolean catchUp(int brokerId, UUID topicId, int partition) {
        Map<UUID, Set<Integer>> topics = behind.get(brokerId);
        if (topics == null) {
            return false;
        }
        topics.computeIfPresent(
                topicId, (_, left) -> left.remove(partition) && left.isEmpty() ? null : left);
        return topics.isEmpty() && behind.remove(brokerId) != null;
    }

    private void log(Level level, String line) {
        if (isLeader) {
            out.accept(level, line);
        }
    }

    @Override
    public void onSnapshot(MetadataImage image) {
        goneSinceMs.clear();
        behind.clear();
    }

    @Override
    public void onLeadership(boolean leads) {
        isLeader = leads;
    }
}

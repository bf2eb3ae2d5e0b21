package io.taffrail.controller.liveness;

import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.BeginShutdown;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.quorum.Predecessor;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the time and connection of each node's last heartbeat. By default, a closed connection
 * counts as an expired session, because a crash closes it immediately. Only the node's latest
 * connection counts, because an old one may close long after the node has reconnected.
 *
 * <p>Times come from a monotonic clock, so that a change of the wall clock fences no node.
 */
public final class Heartbeats {

    /** The previous leader has at least this fraction of a session to respond to its successor. */
    private static final int RESPONSE_DIVISOR = 4;

    /** A longer silence means that there was no quorum, and says nothing about one node. */
    private static final int SILENT_SESSIONS_MAX = 2;

    private final long sessionTimeoutMs;
    private final boolean fencesOnDisconnect;
    private final Map<Integer, Session> sessions = new HashMap<>();

    /** The nodes whose session began with the election, and that have sent no heartbeat since. */
    private final Set<Integer> awaited = new HashSet<>();

    /**
     * Until then, a node may have closed its connection because this controller did not respond.
     */
    private long graceUntilMs = Long.MIN_VALUE;

    private record Session(long epoch, long lastHeartbeatMs, @Nullable Object connection) {}

    /**
     * The state that a node reports.
     *
     * @param appliedIndex the last metadata log index that it has applied
     */
    public record Heartbeat(
            int nodeId, long epoch, long appliedIndex, boolean wantsFence, boolean wantsShutdown) {}

    public Heartbeats(long sessionTimeoutMs, boolean fencesOnDisconnect) {
        this.fencesOnDisconnect = fencesOnDisconnect;
        this.sessionTimeoutMs = sessionTimeoutMs;
    }

    /**
     * Gives every unfenced node a full session, because a new leader has received no heartbeats
     * yet.
     */
    public void begin(MetadataImage image, long nowMs) {
        sessions.clear();
        awaited.clear();
        for (NodeImage node : image.nodes()) {
            if (!node.fenced()) {
                sessions.put(node.id(), new Session(node.epoch(), nowMs, null));
                awaited.add(node.id());
            }
        }
    }

    /** Extends all sessions by the time for which this controller was paused. */
    public void resumed(long pauseMs, long nowMs) {
        graceUntilMs = nowMs + Math.min(pauseMs, sessionTimeoutMs);
        sessions.replaceAll((_, each) ->
                new Session(
                        each.epoch(),
                        Math.min(nowMs, each.lastHeartbeatMs() + pauseMs),
                        each.connection()));
    }

    /**
     * Records a heartbeat.
     *
     * @param connection identifies the connection
     * @return whether it is the first heartbeat on this connection
     */
    public boolean onHeartbeat(int nodeId, long epoch, Object connection, long nowMs) {
        awaited.remove(nodeId);
        Session before = sessions.put(nodeId, new Session(epoch, nowMs, connection));
        return before == null || !connection.equals(before.connection());
    }

    /**
     * Rejects a broker that has the same id and directory ids as another process, as with a cloned
     * volume. The decision rules cannot check this, because the log does not record connections.
     *
     * @param previousEpoch the epoch of the process's previous registration, or -1
     */
    public Optional<Rejected> rejection(
            MetadataImage image, RegisterNode command, long previousEpoch, long nowMs) {
        NodeImage present = image.node(command.nodeId());
        if (present == null
                || command.logDirectories().isEmpty()
                || present.incarnationId().equals(command.incarnationId())) {
            return Optional.empty();
        }
        if (previousEpoch >= 0 && present.epoch() > previousEpoch) {
            return Optional.of(
                    Rejected.because(
                            ErrorCode.STALE_BROKER_EPOCH,
                            "another process has replaced broker %d",
                            present.id()));
        }
        Session session = sessions.get(present.id());
        boolean isConnected =
                session != null
                        && session.connection() != null
                        && session.epoch() == present.epoch()
                        && nowMs - session.lastHeartbeatMs() < sessionTimeoutMs;
        return isConnected
                ? Optional.of(
                        Rejected.because(
                                ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                                "broker %d is already running at %s",
                                present.id(),
                                present.endpoints()))
                : Optional.empty();
    }

    /** The command that the heartbeat calls for, if any. */
    public static Optional<ControllerCommand> commandFor(MetadataImage image, Heartbeat heartbeat) {
        NodeImage node = image.node(heartbeat.nodeId());
        if (node == null || node.epoch() != heartbeat.epoch()) {
            return Optional.empty();
        }
        boolean hasCaughtUp = heartbeat.appliedIndex() >= node.epoch();
        if (heartbeat.wantsShutdown()) {
            return node.isActive()
                    ? Optional.of(new BeginShutdown(node.id(), node.epoch()))
                    : Optional.empty();
        }
        if (node.fenced() && !heartbeat.wantsFence() && hasCaughtUp) {
            return Optional.of(new UnfenceNode(node.id(), node.epoch()));
        }
        if (!node.fenced() && heartbeat.wantsFence()) {
            return Optional.of(new FenceNode(node.id(), node.epoch()));
        }
        return Optional.empty();
    }

    /** Fences the node if the closed connection was its latest. */
    public Optional<ControllerCommand> closed(
            MetadataImage image, int nodeId, Object connection, long nowMs) {
        Session session = sessions.get(nodeId);
        if (session == null || !connection.equals(session.connection())) {
            return Optional.empty();
        }
        if (nowMs < graceUntilMs || !fencesOnDisconnect) {
            sessions.put(nodeId, new Session(session.epoch(), session.lastHeartbeatMs(), null));
            return Optional.empty();
        }
        sessions.remove(nodeId);
        return fence(image.node(nodeId));
    }

    /** The commands that fence the nodes whose session has expired. */
    public List<ControllerCommand> expired(MetadataImage image, long nowMs) {
        awaited.removeIf(id -> image.node(id) == null);
        var commands = new ArrayList<ControllerCommand>();
        for (NodeImage node : image.nodes()) {
            Session session = sessions.get(node.id());
            boolean hasLiveSession =
                    session != null
                            && session.epoch() == node.epoch()
                            && nowMs - session.lastHeartbeatMs() < sessionTimeoutMs;
            if (!hasLiveSession) {
                awaited.remove(node.id());
                fence(node).ifPresent(commands::add);
            }
        }
        return commands;
    }

    /**
     * A node that has found this controller gets one new session, in which to connect for its
     * heartbeats.
     */
    void onFound(int nodeId, long nowMs) {
        if (awaited.remove(nodeId)) {
            sessions.computeIfPresent(nodeId, (_, each) -> new Session(each.epoch(), nowMs, null));
        }
    }

    /** Whether some node has yet to find this controller. */
    boolean isAwaitingNodes() {
        return !awaited.isEmpty();
    }

    /**
     * Ends the sessions of the broker and the gateway in the previous leader's process, if that has
     * exited or has been silent for a session. They would otherwise get a new session from the
     * election that their own loss has caused.
     */
    void onPredecessor(MetadataImage image, Predecessor lost, long nowMs) {
        NodeImage broker =
                JoinedNode.brokerAt(image, lost.peer().host(), lost.peer().port())
                        .map(image::node)
                        .orElse(null);
        if (broker == null || lost.silentMs() > SILENT_SESSIONS_MAX * sessionTimeoutMs) {
            return;
        }
        List<Integer> ids =
                Stream.concat(Stream.of(broker), JoinedNode.sibling(image, broker).stream())
                        .filter(node -> !node.fenced())
                        .map(NodeImage::id)
                        .toList();
        Session inherited =
                ids.isEmpty() || !awaited.containsAll(ids) ? null : sessions.get(ids.getFirst());
        if (inherited == null) {
            return;
        }
        boolean isSilent =
                lost.silentMs() >= sessionTimeoutMs
                        && nowMs - inherited.lastHeartbeatMs()
                                >= sessionTimeoutMs / RESPONSE_DIVISOR;
        if (lost.hasExited() || isSilent) {
            ids.forEach(sessions::remove);
        }
    }

    /** The time until the next session expires, unless its node sends a heartbeat. */
    long nextExpiryMs(long nowMs) {
        return sessions.values().stream()
                .mapToLong(each -> each.lastHeartbeatMs() + sessionTimeoutMs - nowMs)
                .filter(leftMs -> leftMs > 0)
                .min()
                .orElse(sessionTimeoutMs);
    }

    private static Optional<ControllerCommand> fence(@Nullable NodeImage node) {
        return node == null || node.fenced()
                ? Optional.empty()
                : Optional.of(new FenceNode(node.id(), node.epoch()));
    }
}

package io.taffrail.controller.quorum;

import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.protocol.security.QuorumKeys;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.LogInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.GroupInfoReply;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SetConfigurationRequest.Mode;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Queries the state of other controllers over the Ratis port, without retries. Use one instance per
 * round of queries, because gRPC backs off from a peer that was unavailable. Ratis propagates some
 * of gRPC's unchecked exceptions, which only mean that there was no response.
 */
final class PeerProbe implements AutoCloseable {

    private final RaftClient client;

    /**
     * @param others the controllers to query
     * @param keys as in {@link QuorumConfig}
     */
    PeerProbe(Collection<QuorumConfig.Peer> others, @Nullable QuorumKeys keys) {
        this.client = client(others, keys).build();
    }

    private static RaftClient.Builder client(
            Collection<QuorumConfig.Peer> others, @Nullable QuorumKeys keys) {
        return RaftClient.newBuilder()
                .setProperties(RatisProperties.ofClient())
                .setParameters(RatisProperties.parameters(keys))
                .setRaftGroup(RatisNames.group(others))
                .setRetryPolicy(RetryPolicies.noRetry());
    }

    /** The log state of another controller. */
    sealed interface PeerState {}

    /** It did not respond, or was not ready. */
    record Unavailable(String why) implements PeerState {}

    /** It has no log, or a log that was never written to. */
    record Empty() implements PeerState {}

    /**
     * It has a non-empty log.
     *
     * @param isStable whether no membership change is in progress
     */
    record Established(int id, boolean isLeader, boolean isStable, List<QuorumConfig.Peer> members)
            implements PeerState {

        boolean hasMember(int id) {
            return members.stream().anyMatch(peer -> peer.id() == id);
        }
    }

    PeerState probe(int id) {
        RaftPeerId peer = RatisNames.peerId(id);
        try {
            boolean hasGroup =
                    client.getGroupManagementApi(peer)
                            .list()
                            .getGroupIds()
                            .contains(RatisNames.GROUP);
            return hasGroup
                    ? peerState(id, client.getGroupManagementApi(peer).info(RatisNames.GROUP))
                    : new Empty();
        } catch (IOException | StatusRuntimeException e) {
            return new Unavailable(String.valueOf(e.getMessage()));
        }
    }

    private static PeerState peerState(int id, GroupInfoReply info) {
        LogInfoProto log = info.getLogInfoProto();
        RaftConfigurationProto conf = info.getConf().orElse(null);
        if (!info.isSuccess() || conf == null) {
            return new Unavailable("its log is not open yet");
        }
        RaftPeerRole role = info.getRoleInfoProto().getRole();
        boolean wasWritten =
                (log.hasLastEntry() && log.getLastEntry().getIndex() >= 0)
                        || (log.hasLastSnapshot() && log.getLastSnapshot().getIndex() >= 0);
        if (!wasWritten && role == RaftPeerRole.FOLLOWER) {
            return new Empty();
        }
        return new Established(
                id,
                role == RaftPeerRole.LEADER,
                conf.getOldPeersCount() == 0,
                conf.getPeersList().stream().map(RatisNames::peer).toList());
    }

    /**
     * @return the last entry in another controller's log or snapshot; empty if it did not respond
     *     or has no open log
     */
    Optional<LogEnd> logEnd(int id) {
        try {
            GroupInfoReply info =
                    client.getGroupManagementApi(RatisNames.peerId(id)).info(RatisNames.GROUP);
            return info.isSuccess() ? Optional.of(end(info.getLogInfoProto())) : Optional.empty();
        } catch (IOException | StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    /**
     * @return the id of another controller's cluster, which is an empty string while it has none;
     *     empty when it did not respond
     */
    Optional<String> clusterId(int id) {
        return query(id, Message.EMPTY);
    }

    /**
     * @return the highest rules level of another controller, which is 0 if its release is too old
     *     to report one; empty when it did not respond
     */
    Optional<Integer> levelMax(int id) {
        return query(id, Message.valueOf(RulesLevels.FEATURE))
                .map(level -> level.matches("\\d{1,4}") ? Integer.parseInt(level) : 0);
    }

    private Optional<String> query(int id, Message query) {
        try {
            RaftClientReply reply = client.io().sendStaleRead(query, -1, RatisNames.peerId(id));
            return reply.isSuccess()
                    ? Optional.of(reply.getMessage().getContent().toStringUtf8())
                    : Optional.empty();
        } catch (IOException | StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    private static LogEnd end(LogInfoProto log) {
        var known = new ArrayList<TermIndexProto>();
        if (log.hasLastEntry()) {
            known.add(log.getLastEntry());
        }
        if (log.hasLastSnapshot()) {
            known.add(log.getLastSnapshot());
        }
        if (log.hasCommitted()) {
            known.add(log.getCommitted());
        }
        if (log.hasApplied()) {
            known.add(log.getApplied());
        }
        return known.stream()
                .map(entry -> new LogEnd(entry.getTerm(), entry.getIndex()))
                .max(Comparator.comparingLong(LogEnd::index))
                .orElse(new LogEnd(0, -1));
    }

    /**
     * Requests a compare-and-set of the members from the leader. Returns once a majority of both
     * the old and the new members has agreed. If nothing changes, the leader still responds only
     * after its current configuration is committed. A retry would follow a redirect, possibly to
     * the controller that is being removed.
     *
     * @throws IOException if the change was rejected or its outcome is unknown
     */
    static void changeMembers(
            QuorumConfig.Peer leader,
            Collection<QuorumConfig.Peer> from,
            Collection<QuorumConfig.Peer> to,
            @Nullable QuorumKeys keys)
            throws IOException {
        try (RaftClient ofLeader =
                client(List.of(leader), keys).setLeaderId(RatisNames.peerId(leader.id())).build()) {
            RaftClientReply reply = ofLeader.admin().setConfiguration(change(from, to));
            if (!reply.isSuccess()) {
                throw new IOException(String.valueOf(reply.getException()));
            }
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    static SetConfigurationRequest.Arguments change(
            Collection<QuorumConfig.Peer> from, Collection<QuorumConfig.Peer> to) {
        return SetConfigurationRequest.Arguments.newBuilder()
                .setMode(Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(RatisNames.raftPeers(from))
                .setServersInNewConf(RatisNames.raftPeers(to))
                .build();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

package io.taffrail.controller.quorum;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Rejects Raft messages unless they are addressed to this controller and their sender is admitted.
 * Ratis does not check the recipient, so one process would count as every voter that has its
 * address. A connection belongs to one process, so its sender is checked once.
 */
final class SenderFilter extends ServerTransportFilter implements ServerInterceptor {

    private static final int NONE = -1;

    /** The id of the sender that a connection was admitted for. */
    private static final Attributes.Key<AtomicInteger> ADMITTED = Attributes.Key.create("admitted");

    private final int nodeId;
    private final ClusterCheck check;
    private final LeaderWatch leader;

    SenderFilter(int nodeId, ClusterCheck check, LeaderWatch leader) {
        this.leader = leader;
        this.nodeId = nodeId;
        this.check = check;
    }

    /** Adds this filter to the server that is built from the parameters. */
    Parameters addTo(Parameters parameters) {
        GrpcServices.Customizer before = GrpcConfigKeys.Server.servicesCustomizer(parameters);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, types) ->
                        (before == null ? builder : before.customize(builder, types))
                                .addTransportFilter(this)
                                .intercept(this));
        return parameters;
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        return attributes.toBuilder().set(ADMITTED, new AtomicInteger(NONE)).build();
    }

    /**
     * @param attributes null if the handshake has failed
     */
    @Override
    public void transportTerminated(@Nullable Attributes attributes) {
        AtomicInteger admitted = attributes == null ? null : attributes.get(ADMITTED);
        if (admitted != null && admitted.get() != NONE) {
            leader.onClosed(admitted.get());
        }
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        AtomicInteger admitted = requireNonNull(call.getAttributes().get(ADMITTED));
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean isRejected;

            @Override
            public void onMessage(Q message) {
                RaftRpcRequestProto header = header(message);
                if (header != null && !isRejected) {
                    int sender = RatisNames.id(RaftPeerId.valueOf(header.getRequestorId()));
                    int recipient = RatisNames.id(RaftPeerId.valueOf(header.getReplyId()));
                    boolean isLeader = !(message instanceof RequestVoteRequestProto);
                    if (recipient != nodeId) {
                        reject("this is controller %d, not %d".formatted(nodeId, recipient));
                    } else if (admitted.get() != NONE || check.admits(sender, isLeader)) {
                        admitted.set(sender);
                        if (isLeader) {
                            leader.onMessage(sender);
                        }
                    } else {
                        reject(
                                "the sender belongs to another cluster, or cannot be reached at its address in"
                                        + " taffrail.controller.peers");
                    }
                }
                if (!isRejected) {
                    super.onMessage(message);
                }
            }

            private void reject(String reason) {
                isRejected = true;
                call.close(Status.FAILED_PRECONDITION.withDescription(reason), new Metadata());
            }

            @Override
            public void onHalfClose() {
                if (!isRejected) {
                    super.onHalfClose();
                }
            }
        };
    }

    /** Null for the requests of clients, such as those of {@link PeerProbe}. */
    private static @Nullable RaftRpcRequestProto header(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto request -> request.getServerRequest();
            case RequestVoteRequestProto request -> request.getServerRequest();
            case InstallSnapshotRequestProto request -> request.getServerRequest();
            case StartLeaderElectionRequestProto request -> request.getServerRequest();
            default -> null;
        };
    }
}

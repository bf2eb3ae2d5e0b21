package io.taffrail.controller.quorum;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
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
 * Keeps Raft messages from Ratis until their sender is admitted. A connection belongs to one
 * process, so it is checked once.
 */
final class SenderFilter extends ServerTransportFilter implements ServerInterceptor {

    private static final Attributes.Key<AtomicBoolean> IS_ADMITTED =
            Attributes.Key.create("isAdmitted");

    private final IntPredicate admits;

    /**
     * @param admits takes a controller's id; may wait
     */
    SenderFilter(IntPredicate admits) {
        this.admits = admits;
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
        return attributes.toBuilder().set(IS_ADMITTED, new AtomicBoolean()).build();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        AtomicBoolean isAdmitted = requireNonNull(call.getAttributes().get(IS_ADMITTED));
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean isRejected;

            @Override
            public void onMessage(Q message) {
                RaftRpcRequestProto header = header(message);
                if (header != null && !isRejected && !isAdmitted.get()) {
                    if (admits.test(RatisNames.id(RaftPeerId.valueOf(header.getRequestorId())))) {
                        isAdmitted.set(true);
                    } else {
                        isRejected = true;
                        call.close(
                                Status.FAILED_PRECONDITION.withDescription(
                                        "the sender belongs to another cluster, or cannot be reached at its address in"
                                                + " taffrail.controller.peers"),
                                new Metadata());
                    }
                }
                if (!isRejected) {
                    super.onMessage(message);
                }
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

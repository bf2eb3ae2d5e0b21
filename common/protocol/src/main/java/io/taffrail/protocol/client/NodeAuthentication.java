package io.taffrail.protocol.client;

import io.taffrail.protocol.security.NodeSecret;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Authenticates this node to a peer, before any other request is sent. */
final class NodeAuthentication {

    private static final int HANDSHAKE_VERSION = 1;
    private static final int TOKEN_VERSION = 2;

    private final SaslClient client;
    private final Peer peer;
    private final Executor loop;

    /** The peer node. Called on the connection's event loop. */
    interface Peer {
        CompletableFuture<ApiMessage> send(ApiMessage request, int version);
    }

    /**
     * @param loop the event loop of the connection
     */
    NodeAuthentication(SaslClient client, Peer peer, Executor loop) {
        this.client = client;
        this.peer = peer;
        this.loop = loop;
    }

    /**
     * @return completes with false if the peer does not offer node authentication; fails if either
     *     side rejects the other
     */
    CompletableFuture<Boolean> begin() {
        var request = new SaslHandshakeRequestData().setMechanism(NodeSecret.MECHANISM);
        return peer.send(request, HANDSHAKE_VERSION)
                .thenCompose(response ->
                        ((SaslHandshakeResponseData) response).errorCode() == Errors.NONE.code()
                                ? nextStep(new byte[0])
                                : CompletableFuture.completedFuture(false));
    }

    /** Runs off the event loop, because a SCRAM step takes milliseconds. */
    private CompletableFuture<Boolean> nextStep(byte[] challenge) {
        return CompletableFuture.supplyAsync(() -> token(challenge))
                .thenComposeAsync(
                        token ->
                                client.isComplete()
                                        ? CompletableFuture.completedFuture(true)
                                        : send(token),
                        loop);
    }

    private byte[] token(byte[] challenge) {
        try {
            byte[] token = client.evaluateChallenge(challenge);
            return token == null ? new byte[0] : token;
        } catch (SaslException e) {
            throw new CompletionException(e);
        }
    }

    private CompletableFuture<Boolean> send(byte[] token) {
        return peer.send(new SaslAuthenticateRequestData().setAuthBytes(token), TOKEN_VERSION)
                .thenCompose(result -> {
                    var response = (SaslAuthenticateResponseData) result;
                    return response.errorCode() == Errors.NONE.code()
                            ? nextStep(response.authBytes())
                            : CompletableFuture.failedFuture(
                                    new SaslException(
                                            "its node secret differs from this node's: taffrail.security.node-secret-file must have the"
                                                    + " same content on all nodes"));
                });
    }
}

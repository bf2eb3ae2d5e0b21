package io.taffrail.protocol.server;

import io.netty.buffer.ByteBuf;
import io.netty.handler.ssl.NotSslRecordException;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.ListenerProtocol;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.ListenerSecurity;
import io.taffrail.protocol.security.NodeSecret;
import io.taffrail.protocol.security.SaslIdentity;
import io.taffrail.protocol.security.SaslSession;
import io.taffrail.protocol.security.SaslSession.Challenge;
import io.taffrail.protocol.security.SaslSession.Done;
import io.taffrail.protocol.security.SaslSession.Rejected;
import io.taffrail.protocol.security.SaslSession.Step;
import io.taffrail.protocol.security.SaslSession.Undecided;
import io.taffrail.protocol.wire.Api;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The authentication state of a connection. A client may re-authenticate as the same user
 * (KIP-368). Owned by the connection's event loop; steps that take milliseconds run elsewhere.
 */
final class ConnectionAuthenticator {

    private final Connection connection;
    private final ListenerSecurity security;
    private final ConnectionAccess access;
    private final SecurityFailureLog notices;
    private final Clock clock;

    private @Nullable SaslSession session;
    private boolean isBusy;

    /** Whether tokens arrive as raw frames, as clients before Kafka 1.0 send them. */
    private boolean usesRawTokens;

    private boolean isEncrypted;
    private boolean isTransitionChecked;
    private long untilMs = SaslIdentity.NEVER;
    private volatile @Nullable SaslIdentity identity;

    ConnectionAuthenticator(
            Connection connection,
            ListenerSecurity security,
            ConnectionAccess access,
            SecurityFailureLog notices,
            Clock clock) {
        this.connection = connection;
        this.security = security;
        this.access = access;
        this.notices = notices;
        this.clock = clock;
    }

    /** Whether requests for that API precede authentication or belong to it. */
    static boolean isHandshake(short api) {
        return api == ApiKeys.API_VERSIONS.id
                || api == ApiKeys.SASL_HANDSHAKE.id
                || api == ApiKeys.SASL_AUTHENTICATE.id;
    }

    /** Whether a request for that API is allowed now. If not, the connection is closed. */
    boolean allows(short api) {
        if (isHandshake(api)) {
            return true;
        }
        if (security.requiresAuthentication() && identity == null) {
            onRejected(
                    "nothing",
                    ("it sent a request before authenticating: set its security.protocol=%s and sasl.mechanism to"
                                    + " one of %s")
                            .formatted(security.protocol(), security.mechanisms()));
            connection.close();
            return false;
        }
        if (security.isTransition() && !isTransitionChecked) {
            isTransitionChecked = true;
            reportIfUnsecured();
        }
        if (untilMs != SaslIdentity.NEVER && clock.nowMs() >= untilMs) {
            // The session expired without re-authentication. The client reconnects immediately.
            connection.close();
            return false;
        }
        return true;
    }

    private void reportIfUnsecured() {
        ListenerProtocol protocol = security.protocol();
        boolean isUnsecured =
                protocol.usesSasl() ? identity == null : protocol.isEncrypted() && !isEncrypted;
        if (isUnsecured) {
            notices.onUnsecured(security.name(), access.caller().host());
        }
    }

    /**
     * Whether the credential with which the client authenticated is no longer valid. Any thread.
     */
    boolean isRevoked(AccessImage users) {
        SaslIdentity now = identity;
        return now != null && !now.isValid().test(users);
    }

    /** The TLS handshake is complete, and the client may have presented a certificate. */
    void onEncrypted(SSLSession session) {
        isEncrypted = true;
        try {
            Principal principal = security.certificatePrincipal(session);
            if (principal != null) {
                setCaller(principal, Set.of());
            }
        } catch (IOException e) {
            onRejected(
                    "certificate",
                    "no rule in ssl.principal.mapping.rules matches its certificate: "
                            + e.getMessage());
            connection.close();
        }
    }

    /** The client did not use TLS, or the handshake failed. */
    void onNotEncrypted(SSLException why) {
        onRejected(
                "TLS",
                why instanceof NotSslRecordException
                        ? "it connected without TLS: set its security.protocol="
                                + security.protocol()
                        : String.valueOf(why.getMessage()));
        connection.close();
    }

    void handshake(Exchange exchange) {
        String mechanism = exchange.request(SaslHandshakeRequestData.class).mechanism();
        var response = new SaslHandshakeResponseData();
        boolean isNode = mechanism.equals(NodeSecret.MECHANISM);
        if (!security.supportsAuthentication() || !isNode && !security.protocol().usesSasl()) {
            exchange.respond(response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code()));
            return;
        }
        response.setMechanisms(security.mechanisms());
        try {
            session = security.begin(mechanism);
        } catch (SaslException e) {
            connection.reject(mechanism + " authentication failed: " + e.getMessage());
            return;
        }
        if (session == null) {
            onRejected(mechanism, "the mechanism is not enabled");
            exchange.respondLast(response.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code()));
            return;
        }
        usesRawTokens = exchange.version() == 0;
        if (usesRawTokens) {
            connection.frames().setSizeLimits(0, security.unauthenticatedBytesMax());
        }
        exchange.respond(response);
    }

    void authenticate(Exchange exchange) {
        SaslSession saslSession = session;
        var response = new SaslAuthenticateResponseData();
        if (saslSession == null) {
            String why =
                    security.supportsAuthentication()
                            ? "SaslAuthenticate must follow SaslHandshake"
                            : "this listener does not use SASL: set security.protocol="
                                    + security.protocol();
            exchange.respond(
                    response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code()).setErrorMessage(why));
            return;
        }
        byte[] token = exchange.request(SaslAuthenticateRequestData.class).authBytes();
        evaluate(
                saslSession,
                token,
                step -> {
                    switch (step) {
                        case Undecided why -> connection.reject(why.reason());
                        case Challenge more ->
                                exchange.respond(response.setAuthBytes(more.token()));
                        case Done done -> {
                            response.setAuthBytes(done.token());
                            if (exchange.version() > 0) {
                                response.setSessionLifetimeMs(lifetimeMs());
                            }
                            exchange.respond(response);
                        }
                        case Rejected rejected -> {
                            response.setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                                    .setErrorMessage(rejected.message());
                            if (continuesUnauthenticated(saslSession)) {
                                session = null;
                                isBusy = false;
                                exchange.respond(response);
                            } else {
                                exchange.respondLast(response);
                            }
                        }
                    }
                });
    }

    /**
     * While the node secret is being rotated, a node with the other secret continues
     * unauthenticated.
     */
    private boolean continuesUnauthenticated(SaslSession rejected) {
        return security.isTransition() && rejected.mechanism().equals(NodeSecret.MECHANISM);
    }

    /** Whether the next frame is a raw SASL token. */
    boolean expectsRawToken() {
        return usesRawTokens;
    }

    /**
     * Handles a raw token. This format has no error response, so a failure closes the connection.
     */
    void authenticate(ByteBuf frame) {
        byte[] token = new byte[frame.readableBytes()];
        frame.readBytes(token);
        frame.release();
        SaslSession saslSession = session;
        if (saslSession == null) {
            connection.reject("it sent an unexpected SASL token");
            return;
        }
        evaluate(
                saslSession,
                token,
                step -> {
                    switch (step) {
                        case Undecided why -> connection.reject(why.reason());
                        case Challenge more -> connection.sendRaw(more.token());
                        case Done done -> connection.sendRaw(done.token());
                        case Rejected _ -> connection.close();
                    }
                });
    }

    private void evaluate(SaslSession saslSession, byte[] token, Consumer<Step> response) {
        if (isBusy) {
            connection.reject("it did not wait for the response to its previous SASL token");
            return;
        }
        isBusy = true;
        try {
            security.work(saslSession.mechanism())
                    .execute(() -> {
                        boolean areUsersLoaded = security.users() != AccessImage.UNKNOWN;
                        Step step =
                                areUsersLoaded
                                                || saslSession
                                                        .mechanism()
                                                        .equals(NodeSecret.MECHANISM)
                                        ? saslSession.evaluate(token)
                                        : new Undecided("this node has not loaded the users yet");
                        connection.onLoop(() -> onStep(saslSession, step, response));
                    });
        } catch (RejectedExecutionException closed) {
            connection.reject("this node is shutting down");
        }
    }

    private void onStep(SaslSession saslSession, Step step, Consumer<Step> response) {
        Step concluded = step instanceof Done done ? conclude(saslSession, done) : step;
        if (concluded instanceof Rejected rejected) {
            // Stay busy, so that no other attempt is made during the delay.
            onRejected(saslSession.mechanism(), rejected.message());
            connection.schedule(() -> response.accept(rejected), security.failureDelayMs());
        } else {
            isBusy = false;
            response.accept(concluded);
        }
    }

    private Step conclude(SaslSession saslSession, Done done) {
        SaslIdentity before = identity;
        SaslIdentity now = done.identity();
        if (before != null && !before.principal().equals(now.principal())) {
            return new Rejected(
                    "Cannot change principals during re-authentication from %s: %s"
                            .formatted(before.principal(), now.principal()));
        }
        identity = now;
        session = null;
        usesRawTokens = false;
        long nowMs = clock.nowMs();
        long sessionMs = security.sessionMsMax(saslSession.mechanism());
        untilMs = sessionMs > 0 ? Math.min(now.untilMs(), nowMs + sessionMs) : now.untilMs();
        setCaller(now.principal(), now.groups());
        connection.liftRequestSizeLimit();
        return done;
    }

    private void setCaller(Principal principal, Set<String> groups) {
        access.setCaller(new Caller(principal, access.caller().host(), groups));
    }

    /** The session lifetime reported to the client; 0 for no limit. */
    private long lifetimeMs() {
        return untilMs == SaslIdentity.NEVER ? 0 : Math.max(1, untilMs - clock.nowMs());
    }

    /** Reports that the client lacks a permission. Any thread. */
    void onDenied(Api api) {
        notices.onDenied(security.name(), access.caller(), api);
    }

    private void onRejected(String mechanism, String why) {
        notices.onRejected(security.name(), access.caller().host(), mechanism, why);
    }
}

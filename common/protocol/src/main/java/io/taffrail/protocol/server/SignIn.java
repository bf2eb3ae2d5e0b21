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
import io.taffrail.protocol.security.SaslSession;
import io.taffrail.protocol.security.SaslSession.Done;
import io.taffrail.protocol.security.SaslSession.GoesOn;
import io.taffrail.protocol.security.SaslSession.Refused;
import io.taffrail.protocol.security.SaslSession.Step;
import io.taffrail.protocol.security.SaslSession.Undecided;
import io.taffrail.protocol.security.SignedIn;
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
final class SignIn {

    private final Connection connection;
    private final ListenerSecurity asked;
    private final ConnectionAccess access;
    private final SignInNotices notices;
    private final Clock clock;

    private @Nullable SaslSession session;
    private boolean isBusy;

    /** Whether tokens arrive as raw frames, as clients before Kafka 1.0 send them. */
    private boolean takesBareTokens;

    private boolean isEncrypted;
    private boolean isNoted;
    private long untilMs = SignedIn.NEVER;
    private volatile @Nullable SignedIn known;

    SignIn(
            Connection connection,
            ListenerSecurity asked,
            ConnectionAccess access,
            SignInNotices notices,
            Clock clock) {
        this.connection = connection;
        this.asked = asked;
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
    boolean lets(short api) {
        if (isHandshake(api)) {
            return true;
        }
        if (asked.mustSignIn() && known == null) {
            onRefused(
                    "nothing",
                    ("it sent a request before authenticating: set its security.protocol=%s and sasl.mechanism to"
                                    + " one of %s")
                            .formatted(asked.protocol(), asked.mechanisms()));
            connection.end();
            return false;
        }
        if (asked.isTransition() && !isNoted) {
            isNoted = true;
            noteStranger();
        }
        if (untilMs != SignedIn.NEVER && clock.nowMs() >= untilMs) {
            // The session expired without re-authentication. The client reconnects immediately.
            connection.end();
            return false;
        }
        return true;
    }

    private void noteStranger() {
        ListenerProtocol protocol = asked.protocol();
        boolean isAsBefore =
                protocol.hasPasswords() ? known == null : protocol.isEncrypted() && !isEncrypted;
        if (isAsBefore) {
            notices.onUnsigned(asked.name(), access.caller().host());
        }
    }

    /**
     * Whether the credential with which the client authenticated is no longer valid. Any thread.
     */
    boolean isRevoked(AccessImage users) {
        SignedIn now = known;
        return now != null && !now.holds().test(users);
    }

    /** The TLS handshake is complete, and the client may have presented a certificate. */
    void onEncrypted(SSLSession session) {
        isEncrypted = true;
        try {
            Principal principal = asked.certified(session);
            if (principal != null) {
                become(principal, Set.of());
            }
        } catch (IOException e) {
            onRefused(
                    "certificate",
                    "no rule in ssl.principal.mapping.rules matches its certificate: "
                            + e.getMessage());
            connection.end();
        }
    }

    /** The client did not use TLS, or the handshake failed. */
    void onNotEncrypted(SSLException why) {
        onRefused(
                "TLS",
                why instanceof NotSslRecordException
                        ? "it connected without TLS: set its security.protocol=" + asked.protocol()
                        : String.valueOf(why.getMessage()));
        connection.end();
    }

    void begin(Exchange exchange) {
        String mechanism = exchange.request(SaslHandshakeRequestData.class).mechanism();
        var response = new SaslHandshakeResponseData();
        boolean isNode = mechanism.equals(NodeSecret.MECHANISM);
        if (!asked.canSignIn() || !isNode && !asked.protocol().hasPasswords()) {
            exchange.respond(response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code()));
            return;
        }
        response.setMechanisms(asked.mechanisms());
        try {
            session = asked.begin(mechanism);
        } catch (SaslException e) {
            connection.refuse(mechanism + " authentication failed: " + e.getMessage());
            return;
        }
        if (session == null) {
            onRefused(mechanism, "the mechanism is not enabled");
            exchange.respondLast(response.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code()));
            return;
        }
        takesBareTokens = exchange.version() == 0;
        if (takesBareTokens) {
            connection.frames().bound(0, asked.strangersBytesMax());
        }
        exchange.respond(response);
    }

    void goOn(Exchange exchange) {
        SaslSession underWay = session;
        var response = new SaslAuthenticateResponseData();
        if (underWay == null) {
            String why =
                    asked.canSignIn()
                            ? "SaslAuthenticate must follow SaslHandshake"
                            : "this listener does not use SASL: set security.protocol="
                                    + asked.protocol();
            exchange.respond(
                    response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code()).setErrorMessage(why));
            return;
        }
        byte[] token = exchange.request(SaslAuthenticateRequestData.class).authBytes();
        take(
                underWay,
                token,
                step -> {
                    switch (step) {
                        case Undecided why -> connection.refuse(why.reason());
                        case GoesOn more -> exchange.respond(response.setAuthBytes(more.token()));
                        case Done done -> {
                            response.setAuthBytes(done.token());
                            if (exchange.version() > 0) {
                                response.setSessionLifetimeMs(lifetimeMs());
                            }
                            exchange.respond(response);
                        }
                        case Refused refused -> {
                            response.setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                                    .setErrorMessage(refused.message());
                            if (goesOnUnsigned(underWay)) {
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
    private boolean goesOnUnsigned(SaslSession refused) {
        return asked.isTransition() && refused.mechanism().equals(NodeSecret.MECHANISM);
    }

    /** Whether the next frame is a raw SASL token. */
    boolean takesBareToken() {
        return takesBareTokens;
    }

    /**
     * Handles a raw token. This format has no error response, so a failure closes the connection.
     */
    void goOn(ByteBuf frame) {
        byte[] token = new byte[frame.readableBytes()];
        frame.readBytes(token);
        frame.release();
        SaslSession underWay = session;
        if (underWay == null) {
            connection.refuse("it sent an unexpected SASL token");
            return;
        }
        take(
                underWay,
                token,
                step -> {
                    switch (step) {
                        case Undecided why -> connection.refuse(why.reason());
                        case GoesOn more -> connection.sendBare(more.token());
                        case Done done -> connection.sendBare(done.token());
                        case Refused _ -> connection.end();
                    }
                });
    }

    private void take(SaslSession underWay, byte[] token, Consumer<Step> answer) {
        if (isBusy) {
            connection.refuse("it did not wait for the response to its previous SASL token");
            return;
        }
        isBusy = true;
        try {
            asked.work(underWay.mechanism())
                    .execute(() -> {
                        boolean isKnown = asked.users() != AccessImage.UNKNOWN;
                        Step step =
                                isKnown || underWay.mechanism().equals(NodeSecret.MECHANISM)
                                        ? underWay.take(token)
                                        : new Undecided("this node has not loaded the users yet");
                        connection.onLoop(() -> onStep(underWay, step, answer));
                    });
        } catch (RejectedExecutionException closed) {
            connection.refuse("this node is shutting down");
        }
    }

    private void onStep(SaslSession underWay, Step step, Consumer<Step> answer) {
        Step concluded = step instanceof Done done ? conclude(underWay, done) : step;
        if (concluded instanceof Refused refused) {
            // Stay busy, so that no other attempt is made during the delay.
            onRefused(underWay.mechanism(), refused.message());
            connection.later(() -> answer.accept(refused), asked.failureDelayMs());
        } else {
            isBusy = false;
            answer.accept(concluded);
        }
    }

    private Step conclude(SaslSession underWay, Done done) {
        SignedIn before = known;
        SignedIn now = done.who();
        if (before != null && !before.principal().equals(now.principal())) {
            return new Refused(
                    "Cannot change principals during re-authentication from %s: %s"
                            .formatted(before.principal(), now.principal()));
        }
        known = now;
        session = null;
        takesBareTokens = false;
        long nowMs = clock.nowMs();
        long sessionMs = asked.sessionMsMax(underWay.mechanism());
        untilMs = sessionMs > 0 ? Math.min(now.untilMs(), nowMs + sessionMs) : now.untilMs();
        become(now.principal(), now.groups());
        connection.takeAll();
        return done;
    }

    private void become(Principal principal, Set<String> groups) {
        access.become(new Caller(principal, access.caller().host(), groups));
    }

    /** The session lifetime reported to the client; 0 for no limit. */
    private long lifetimeMs() {
        return untilMs == SignedIn.NEVER ? 0 : Math.max(1, untilMs - clock.nowMs());
    }

    /** Reports that the client lacks a permission. Any thread. */
    void onLack(Api api) {
        notices.onLack(asked.name(), access.caller(), api);
    }

    private void onRefused(String mechanism, String why) {
        notices.onRefused(asked.name(), access.caller().host(), mechanism, why);
    }
}

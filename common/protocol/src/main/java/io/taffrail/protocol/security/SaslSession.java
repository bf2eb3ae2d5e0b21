package io.taffrail.protocol.security;

import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.errors.SaslAuthenticationException;

/**
 * The server side of one client's SASL exchange, in which tokens are exchanged until authentication
 * succeeds or fails. Steps run one at a time, but on any thread, because some take milliseconds.
 */
public final class SaslSession {

    private final String mechanism;
    private final SaslServer server;
    private final Supplier<SaslIdentity> identity;

    /** The result of evaluating a client's token. */
    public sealed interface Step {}

    /** A challenge to which the client must respond. */
    public record Challenge(byte[] token) implements Step {}

    public record Done(byte[] token, SaslIdentity identity) implements Step {}

    /**
     * @param message for the client, worded as in Kafka; it does not reveal whether the user exists
     */
    public record Rejected(String message) implements Step {}

    /**
     * The credential cannot be checked now. Clients retry after a disconnect, but not a rejection.
     */
    public record Undecided(String reason) implements Step {}

    static final class UndecidedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        UndecidedException(String reason) {
            super(reason);
        }
    }

    /**
     * @param identity called once, when authentication succeeds
     */
    SaslSession(String mechanism, SaslServer server, Supplier<SaslIdentity> identity) {
        this.mechanism = mechanism;
        this.server = server;
        this.identity = identity;
    }

    public String mechanism() {
        return mechanism;
    }

    public Step evaluate(byte[] token) {
        try {
            byte[] response = server.evaluateResponse(token);
            byte[] sent = response == null ? new byte[0] : response;
            return server.isComplete() ? new Done(sent, identity.get()) : new Challenge(sent);
        } catch (UndecidedException e) {
            return new Undecided(String.valueOf(e.getMessage()));
        } catch (SaslAuthenticationException e) {
            return new Rejected(String.valueOf(e.getMessage()));
        } catch (SaslException | RuntimeException e) {
            return new Rejected(
                    "Authentication failed during authentication due to invalid credentials with SASL mechanism "
                            + mechanism);
        }
    }
}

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
    private final Supplier<SignedIn> conclusion;

    /** The result of evaluating a client's token. */
    public sealed interface Step {}

    /** A challenge to which the client must respond. */
    public record GoesOn(byte[] token) implements Step {}

    public record Done(byte[] token, SignedIn who) implements Step {}

    /**
     * @param message for the client, worded as in Kafka; it does not reveal whether the user exists
     */
    public record Refused(String message) implements Step {}

    /**
     * The credential cannot be checked now. Clients retry after a disconnect, but not a rejection.
     */
    public record Undecided(String reason) implements Step {}

    static final class NotKnownYet extends RuntimeException {

        private static final long serialVersionUID = 1L;

        NotKnownYet(String reason) {
            super(reason);
        }
    }

    /**
     * @param conclusion called once, when authentication succeeds
     */
    SaslSession(String mechanism, SaslServer server, Supplier<SignedIn> conclusion) {
        this.mechanism = mechanism;
        this.server = server;
        this.conclusion = conclusion;
    }

    public String mechanism() {
        return mechanism;
    }

    public Step take(byte[] token) {
        try {
            byte[] answer = server.evaluateResponse(token);
            byte[] sent = answer == null ? new byte[0] : answer;
            return server.isComplete() ? new Done(sent, conclusion.get()) : new GoesOn(sent);
        } catch (NotKnownYet e) {
            return new Undecided(String.valueOf(e.getMessage()));
        } catch (SaslAuthenticationException e) {
            return new Refused(String.valueOf(e.getMessage()));
        } catch (SaslException | RuntimeException e) {
            return new Refused(
                    "Authentication failed during authentication due to invalid credentials with SASL mechanism "
                            + mechanism);
        }
    }
}

package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.runtime.Clock;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a socket's client. A browser cannot set headers on a WebSocket, so it may
 * authenticate in its first frame, and again before its token expires.
 */
final class SocketCaller {

    /** How long a socket may stay open before it authenticates. */
    private static final long SIGN_IN_MS_MAX = 5_000;

    private final CallerAccess caller;
    private final SocketServices services;
    private final long openedMs;

    SocketCaller(CallerAccess caller, SocketServices services) {
        Clock clock = services.clock();
        this.caller = caller;
        this.services = services;
        this.openedMs = clock.nowMs();
    }

    /** Why the socket must be closed, or null. */
    @Nullable Rejected objection() {
        boolean mayStillSay =
                caller.isMissing() && services.clock().nowMs() - openedMs < SIGN_IN_MS_MAX;
        return mayStillSay ? null : caller.end();
    }

    /** Authenticates the client's token, and returns the response frame. */
    JsonBytes show(Command.Authenticate command) {
        return switch (services.signIn().of(command.token(), caller.caller().host())) {
            case Answer.Refused<CallerAccess> refused ->
                    ServerFrames.error(command.id(), Problem.of(refused.rejected()));
            case Answer.Given<CallerAccess> given -> renew(command, given.value());
        };
    }

    private JsonBytes renew(Command.Authenticate command, CallerAccess shown) {
        return caller.renew(shown)
                ? ServerFrames.done("authenticated", command.id())
                : ServerFrames.error(
                        command.id(),
                        Problem.badRequest(
                                "this socket belongs to another user or covers other records: open a new one"));
    }
}

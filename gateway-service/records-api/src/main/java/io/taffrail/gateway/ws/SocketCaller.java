package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a socket's client. A browser cannot set headers on a WebSocket, so it may
 * authenticate in its first frame, and again before its token expires.
 */
final class SocketCaller {

    /** How long a socket may stay open before it authenticates. */
    private static final long AUTHENTICATION_TIMEOUT_MS = 5_000;

    private final CallerAccess caller;
    private final SocketServices services;
    private final long openedMs;

    SocketCaller(CallerAccess caller, SocketServices services) {
        Clock clock = services.clock();
        this.caller = caller;
        this.services = services;
        this.openedMs = clock.stopwatchMs();
    }

    /** Why the socket must be closed, or null. */
    @Nullable Rejection closeCause() {
        boolean mayStillAuthenticate =
                caller.isMissing()
                        && services.clock().stopwatchMs() - openedMs < AUTHENTICATION_TIMEOUT_MS;
        return mayStillAuthenticate ? null : caller.authenticationError();
    }

    /** Authenticates the client's token, and returns the response frame. */
    JsonBytes authenticate(Command.Authenticate command) {
        return switch (services.authenticator().of(command.token(), caller.caller().host())) {
            case CallResult.Failure<CallerAccess> rejected ->
                    ServerFrames.error(command.id(), Problem.of(rejected.rejected()));
            case CallResult.Success<CallerAccess> given -> renew(command, given.value());
        };
    }

    private JsonBytes renew(Command.Authenticate command, CallerAccess authenticated) {
        return caller.renew(authenticated)
                ? ServerFrames.done("authenticated", command.id())
                : ServerFrames.error(
                        command.id(),
                        Problem.badRequest(
                                "this socket belongs to another user or covers other records: open a new one"));
    }
}

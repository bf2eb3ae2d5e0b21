package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.runtime.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Whose socket it is. A page can set no headers for a socket, so it may say that in its first
 * frame, and again before its token ends.
 */
final class SocketCaller {

    /** So long a socket may stay open before it says whose it is. */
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

    /** Why the socket is to end, or null. */
    @Nullable Rejected objection() {
        boolean mayStillSay =
                caller.isMissing() && services.clock().nowMs() - openedMs < SIGN_IN_MS_MAX;
        return mayStillSay ? null : caller.end();
    }

    /** Takes over what the client shows; gives the answer. */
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

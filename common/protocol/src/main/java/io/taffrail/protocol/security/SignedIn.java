package io.taffrail.protocol.security;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Principal;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Who a client has proved to be.
 *
 * @param untilMs when the proof ends by itself, as that of a token does; {@link #NEVER} for others
 * @param holds whether it still counts for these users: a password may have been changed since
 */
public record SignedIn(
        Principal principal, long untilMs, Predicate<AccessImage> holds, Set<String> groups) {

    public static final long NEVER = Long.MAX_VALUE;

    SignedIn(Principal principal, long untilMs, Predicate<AccessImage> holds) {
        this(principal, untilMs, holds, Set.of());
    }

    static SignedIn forEver(Principal principal) {
        return new SignedIn(principal, NEVER, users -> true);
    }
}

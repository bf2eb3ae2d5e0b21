package io.taffrail.protocol.security;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Principal;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A client's authenticated identity.
 * @param untilMs when the authentication expires, as that of a token does; otherwise {@link #NEVER}
 * @param holds whether it is still valid for the given users, because a password may have changed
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

package io.taffrail.protocol.security;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Principal;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A client's authenticated identity.
 *
 * @param untilMs when the authentication expires, as that of a token does; otherwise {@link #NEVER}
 * @param isValid whether it is still valid for the given users, because a password may have changed
 */
public record SaslIdentity(
        Principal principal, long untilMs, Predicate<AccessImage> isValid, Set<String> groups) {

    public static final long NEVER = Long.MAX_VALUE;

    SaslIdentity(Principal principal, long untilMs, Predicate<AccessImage> isValid) {
        this(principal, untilMs, isValid, Set.of());
    }

    static SaslIdentity withoutExpiry(Principal principal) {
        return new SaslIdentity(principal, NEVER, users -> true);
    }
}

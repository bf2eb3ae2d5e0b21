package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Router;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.Protections;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Whether credentials are as safe in the target as in the source. Pure, apart from {@link #of}.
 *
 * @param lacking the protections that only the source has
 */
record Trust(AccessRules source, AccessRules target, Set<String> lacking) {

    static Trust of(Router source, Router target) throws IOException {
        Set<String> lacking = new TreeSet<>(Protections.missing(source.image(), List.of()));
        Protections.missing(target.image(), List.of()).forEach(lacking::remove);
        return new Trust(source.accessRules(), target.accessRules(), lacking);
    }

    boolean isSuperUserOfTarget(String user) {
        return isUnlimited(target, Principal.user(user));
    }

    /** Why the principal's secrets must not be copied, with the remedy; null if they may. */
    @Nullable String objection(Principal principal) {
        if (!lacking.isEmpty() || (target.areOpenToAnonymous() && !source.areOpenToAnonymous())) {
            return "the target is less protected than the source. Secure it in the same way";
        }
        // A super user can read and replace all credentials.
        return isUnlimited(target, principal) && !isUnlimited(source, principal)
                ? "%s is a super user only in the target. Change super.users in either cluster"
                        .formatted(principal)
                : null;
    }

    private static boolean isUnlimited(AccessRules rules, Principal principal) {
        return rules.of(new Caller(principal, "")).isUnlimited();
    }
}

package io.taffrail.kernel.access;

import java.util.Map;
import java.util.Set;

/**
 * The stored state of a user other than passwords and keys, of which the user may have none.
 *
 * @param groups the groups that an administrator has added the user to
 * @param deletedMs when the user was last deleted; external tokens issued until then are invalid
 * @param signedOut the dashboard sessions that were ended, with the time at which each would expire
 */
public record Account(Set<String> groups, long deletedMs, Map<String, Long> signedOut) {

    public static final long NEVER_DELETED = 0;
    public static final Account NONE = new Account(Set.of(), NEVER_DELETED, Map.of());

    public Account {
        groups = Set.copyOf(groups);
        signedOut = Map.copyOf(signedOut);
    }
}

package io.taffrail.kernel.access;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups that an external issuer lists for a user. Two reserved names say whether the list is
 * complete. They are part of the list, so that every copy of it keeps them.
 */
public final class TokenGroups {

    /** Shortening a list to the groups that ACLs name removes this name. */
    public static final String COMPLETE = "taffrail:complete";

    /** The issuer omitted the groups, so every ACL that denies a group applies. */
    public static final String UNKNOWN = "taffrail:unknown";

    private TokenGroups() {}

    public static Set<String> complete(Set<String> groups) {
        return groups.isEmpty()
                ? groups
                : Stream.concat(groups.stream(), Stream.of(COMPLETE))
                        .collect(Collectors.toUnmodifiableSet());
    }

    /** Reads stored data: what earlier releases kept of a long list. */
    private static Set<String> shortened(Set<String> groups, AccessImage users) {
        return users.acls().stream()
                .map(Acl::principal)
                .filter(each -> each.type().equals(Principal.GROUP))
                .map(Principal::name)
                .filter(groups::contains)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * A warning if the groups of stored work look shortened, or null. An empty list does not count,
     * because most creators have no token.
     *
     * @param renewal how to store the work again
     */
    public static @Nullable String warning(Caller creator, AccessImage users, String renewal) {
        Set<String> groups = creator.groups();
        return groups.isEmpty()
                        || groups.contains(COMPLETE)
                        || !shortened(groups, users).equals(groups)
                ? null
                : "some groups of the creator %s may not have been stored, so their ACLs would not apply: sign in and %s"
                        .formatted(creator.principal(), renewal);
    }
}

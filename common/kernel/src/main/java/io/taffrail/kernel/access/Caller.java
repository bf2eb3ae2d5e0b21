package io.taffrail.kernel.access;

import java.util.Set;

/**
 * The origin of a request, through any API.
 *
 * @param host the client's address, such as {@code 10.0.0.7}
 * @param groups the groups in the caller's token; {@link Account} has the others
 */
public record Caller(Principal principal, String host, Set<String> groups) {

    public Caller {
        groups = Set.copyOf(groups);
    }

    public Caller(Principal principal, String host) {
        this(principal, host, Set.of());
    }

    public static Caller anonymous(String host) {
        return new Caller(Principal.ANONYMOUS, host);
    }

    /** Whether it is a node of this cluster, to which no ACL applies. */
    public boolean isNode() {
        return principal.isNode();
    }
}

package io.taffrail.kernel.access;

import org.jspecify.annotations.Nullable;

/**
 * Selects ACLs, as Kafka's filters do. A null field matches anything.
 *
 * @param patterns the pattern types to compare the name with
 * @param name the resource name, or the prefix of an ACL
 * @param isAllowed whether the ACL allows or denies
 */
public record AclFilter(
        @Nullable ResourceKind kind,
        Patterns patterns,
        @Nullable String name,
        @Nullable Principal principal,
        @Nullable String host,
        @Nullable Operation operation,
        @Nullable Boolean isAllowed) {

    /** Matches every ACL. */
    public static final AclFilter ALL =
            new AclFilter(null, Patterns.ANY, null, null, null, null, null);

    /** How the filter's name is compared with those of ACLs, with Kafka's codes. */
    public enum Patterns {
        /** The ACL has exactly that name, as a literal or as a prefix. */
        ANY(1),
        /** The ACL applies to the resource of that name, including through a prefix. */
        MATCH(2),
        LITERAL(3),
        PREFIXED(4);

        private final int code;

        Patterns(int code) {
            this.code = code;
        }

        /** The code in requests and stored metadata. It must never change. */
        public int code() {
            return code;
        }

        /**
         * @throws IllegalArgumentException if the code is unknown
         */
        public static Patterns of(int code) {
            for (Patterns patterns : values()) {
                if (patterns.code == code) {
                    return patterns;
                }
            }
            throw new IllegalArgumentException("unknown pattern type " + code);
        }
    }

    /** A filter that matches only that ACL. */
    public static AclFilter of(Acl acl) {
        ResourcePattern resource = acl.resource();
        return new AclFilter(
                resource.kind(),
                resource.isPrefix() ? Patterns.PREFIXED : Patterns.LITERAL,
                resource.name(),
                acl.principal(),
                acl.host(),
                acl.operation(),
                acl.isAllowed());
    }

    public boolean matches(Acl acl) {
        return matches(acl.resource())
                && isSame(principal, acl.principal())
                && isSame(host, acl.host())
                && isSame(operation, acl.operation())
                && isSame(isAllowed, acl.isAllowed());
    }

    private boolean matches(ResourcePattern resource) {
        boolean isOfType =
                switch (patterns) {
                    case ANY, MATCH -> true;
                    case LITERAL -> !resource.isPrefix();
                    case PREFIXED -> resource.isPrefix();
                };
        if (!isOfType || !isSame(kind, resource.kind())) {
            return false;
        }
        return name == null
                || (patterns == Patterns.MATCH
                        ? resource.covers(name)
                        : resource.name().equals(name));
    }

    private static boolean isSame(@Nullable Object wanted, Object present) {
        return wanted == null || wanted.equals(present);
    }
}

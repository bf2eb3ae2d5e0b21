package io.taffrail.kernel.access;

import org.jspecify.annotations.Nullable;

/**
 * Selects ACLs, as Kafka's filters do. What is null does not matter.
 *
 * @param patterns which of them to compare the name with
 * @param name of the resource, or the beginning that an ACL has
 * @param isAllowed whether it allows or denies
 */
public record AclFilter(
        @Nullable ResourceKind kind,
        Patterns patterns,
        @Nullable String name,
        @Nullable Principal principal,
        @Nullable String host,
        @Nullable Operation operation,
        @Nullable Boolean isAllowed) {

    /** Every ACL. */
    public static final AclFilter ALL =
            new AclFilter(null, Patterns.ANY, null, null, null, null, null);

    /** How the name of a filter is compared with those of ACLs; under Kafka's numbers. */
    public enum Patterns {
        /** The ACL has that name, with a prefix or without. */
        ANY(1),
        /** The ACL is about the resource of that name, if only by a prefix. */
        MATCH(2),
        LITERAL(3),
        PREFIXED(4);

        private final int code;

        Patterns(int code) {
            this.code = code;
        }

        /** As requests and stored metadata have it; never changes. */
        public int code() {
            return code;
        }

        /**
         * @throws IllegalArgumentException for a number that is none of them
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

    /** Selects that ACL alone. */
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

    public boolean selects(Acl acl) {
        return selects(acl.resource())
                && isSame(principal, acl.principal())
                && isSame(host, acl.host())
                && isSame(operation, acl.operation())
                && isSame(isAllowed, acl.isAllowed());
    }

    private boolean selects(ResourcePattern resource) {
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

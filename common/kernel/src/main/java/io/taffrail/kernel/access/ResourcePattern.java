package io.taffrail.kernel.access;

import java.util.Comparator;

/**
 * The resources that an ACL applies to.
 *
 * @param isPrefix whether it matches all names with this prefix instead of one literal name
 * @param name a literal {@link #ANY} matches all resources
 */
public record ResourcePattern(ResourceKind kind, boolean isPrefix, String name)
        implements Comparable<ResourcePattern> {

    public static final String ANY = "*";

    private static final Comparator<ResourcePattern> ORDER =
            Comparator.comparing(ResourcePattern::kind)
                    .thenComparing(ResourcePattern::isPrefix)
                    .thenComparing(ResourcePattern::name);

    public static ResourcePattern literal(ResourceKind kind, String name) {
        return new ResourcePattern(kind, false, name);
    }

    public static ResourcePattern prefix(ResourceKind kind, String prefix) {
        return new ResourcePattern(kind, true, prefix);
    }

    public boolean isAny() {
        return !isPrefix && name.equals(ANY);
    }

    /** Whether it matches the resource of that name. */
    public boolean covers(String resource) {
        return isPrefix ? resource.startsWith(name) : isAny() || resource.equals(name);
    }

    /** Whether it matches all resources that the other pattern matches. */
    boolean coversAll(ResourcePattern other) {
        return isAny() || (isPrefix || !other.isPrefix) && !other.isAny() && covers(other.name);
    }

    @Override
    public int compareTo(ResourcePattern other) {
        return ORDER.compare(this, other);
    }
}

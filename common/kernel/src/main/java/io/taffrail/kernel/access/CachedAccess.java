package io.taffrail.kernel.access;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches authorization decisions for topics, which every produce and fetch request repeats. It is
 * valid for one set of rules and is discarded with them.
 */
public final class CachedAccess implements Access {

    /** Caching does not help a client that uses more topics than this. */
    private static final int DECISIONS_MAX = 10_000;

    private final Access rules;
    private final Map<CacheKey, Boolean> decisions = new ConcurrentHashMap<>();

    private record CacheKey(Operation operation, String topic) {}

    private CachedAccess(Access rules) {
        this.rules = rules;
    }

    public static Access of(Access rules) {
        return rules instanceof UnrestrictedAccess ? rules : new CachedAccess(rules);
    }

    @Override
    public Caller caller() {
        return rules.caller();
    }

    @Override
    public boolean allows(Operation operation, ResourceKind kind, String name) {
        if (kind != ResourceKind.TOPIC) {
            return rules.allows(operation, kind, name);
        }
        var key = new CacheKey(operation, name);
        Boolean known = decisions.get(key);
        if (known != null) {
            return known;
        }
        boolean isAllowed = rules.allows(operation, kind, name);
        if (decisions.size() < DECISIONS_MAX) {
            decisions.put(key, isAllowed);
        }
        return isAllowed;
    }

    @Override
    public boolean isDenied(Operation operation, ResourceKind kind, String name) {
        return rules.isDenied(operation, kind, name);
    }

    @Override
    public boolean isGranted(Operation operation, ResourceKind kind, String name) {
        return rules.isGranted(operation, kind, name);
    }

    @Override
    public boolean covers(String user) {
        return rules.covers(user);
    }

    @Override
    public boolean allowsAny(Operation operation, ResourceKind kind) {
        return rules.allowsAny(operation, kind);
    }
}

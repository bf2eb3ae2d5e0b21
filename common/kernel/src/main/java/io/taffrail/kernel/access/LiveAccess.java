package io.taffrail.kernel.access;

import java.util.function.Supplier;

/**
 * A caller's permissions under the rules in effect at each check. For operations that outlast a
 * request, such as streams, during which permissions can be revoked.
 */
public final class LiveAccess implements Access {

    private final Supplier<AccessRules> rules;
    private final Caller caller;
    private volatile Resolved resolved;

    private record Resolved(AccessRules rules, Access access) {}

    /**
     * @param rules returns the same object as long as the rules do not change
     */
    public LiveAccess(Supplier<AccessRules> rules, Caller caller) {
        this.rules = rules;
        this.caller = caller;
        this.resolved = resolve(rules.get());
    }

    private Resolved resolve(AccessRules currentRules) {
        return new Resolved(currentRules, CachedAccess.of(currentRules.of(caller)));
    }

    private Access current() {
        AccessRules currentRules = rules.get();
        Resolved last = resolved;
        if (last.rules() != currentRules) {
            last = resolve(currentRules);
            resolved = last;
        }
        return last.access();
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public boolean allows(Operation operation, ResourceKind kind, String name) {
        return current().allows(operation, kind, name);
    }

    @Override
    public boolean isDenied(Operation operation, ResourceKind kind, String name) {
        return current().isDenied(operation, kind, name);
    }

    @Override
    public boolean isGranted(Operation operation, ResourceKind kind, String name) {
        return current().isGranted(operation, kind, name);
    }

    @Override
    public boolean covers(String user) {
        return current().covers(user);
    }

    @Override
    public boolean allowsAny(Operation operation, ResourceKind kind) {
        return current().allowsAny(operation, kind);
    }

    @Override
    public boolean isUnlimited() {
        return current().isUnlimited();
    }
}

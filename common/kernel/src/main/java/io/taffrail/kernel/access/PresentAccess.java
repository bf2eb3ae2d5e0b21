package io.taffrail.kernel.access;

import java.util.function.Supplier;

/**
 * A caller's permissions under the rules in effect at each check. For operations that outlast a
 * request, such as streams, during which permissions can be revoked.
 */
public final class PresentAccess implements Access {

    private final Supplier<AccessRules> rules;
    private final Caller caller;
    private volatile Judged judged;

    private record Judged(AccessRules rules, Access access) {}

    /**
     * @param rules returns the same object as long as the rules do not change
     */
    public PresentAccess(Supplier<AccessRules> rules, Caller caller) {
        this.rules = rules;
        this.caller = caller;
        this.judged = judge(rules.get());
    }

    private Judged judge(AccessRules present) {
        return new Judged(present, RememberedAccess.of(present.of(caller)));
    }

    private Access now() {
        AccessRules present = rules.get();
        Judged last = judged;
        if (last.rules() != present) {
            last = judge(present);
            judged = last;
        }
        return last.access();
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public boolean allows(Operation operation, ResourceKind kind, String name) {
        return now().allows(operation, kind, name);
    }

    @Override
    public boolean isDenied(Operation operation, ResourceKind kind, String name) {
        return now().isDenied(operation, kind, name);
    }

    @Override
    public boolean isGranted(Operation operation, ResourceKind kind, String name) {
        return now().isGranted(operation, kind, name);
    }

    @Override
    public boolean covers(String user) {
        return now().covers(user);
    }

    @Override
    public boolean allowsAny(Operation operation, ResourceKind kind) {
        return now().allowsAny(operation, kind);
    }

    @Override
    public boolean isUnlimited() {
        return now().isUnlimited();
    }
}

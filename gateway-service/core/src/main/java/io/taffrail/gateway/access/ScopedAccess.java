package io.taffrail.gateway.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;

/** The permissions of a token, limited to those that its creator currently has. */
record ScopedAccess(Access creatorAccess, TokenScope scope) implements Access {

    @Override
    public Caller caller() {
        return creatorAccess.caller();
    }

    @Override
    public boolean allows(Operation operation, ResourceKind kind, String name) {
        return kind == ResourceKind.TOPIC
                && scope.allows(operation, name)
                && creatorAccess.allows(operation, kind, name);
    }

    @Override
    public boolean allowsAny(Operation operation, ResourceKind kind) {
        return allows(operation, kind, scope.topic());
    }
}

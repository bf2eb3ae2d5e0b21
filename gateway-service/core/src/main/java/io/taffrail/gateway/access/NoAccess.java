package io.taffrail.gateway.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;

/** The access of an unauthenticated caller where authentication is required. */
record NoAccess(Caller caller) implements Access {

    @Override
    public boolean allows(Operation operation, ResourceKind kind, String name) {
        return false;
    }

    @Override
    public boolean allowsAny(Operation operation, ResourceKind kind) {
        return false;
    }
}

package io.taffrail.kernel.access;

/** Unrestricted access: for nodes and super users, and for everyone if there is no authorizer. */
record UnrestrictedAccess(Caller caller) implements Access {

    @Override
    public boolean allows(Operation operation, ResourceKind kind, String name) {
        return true;
    }

    @Override
    public boolean allowsAny(Operation operation, ResourceKind kind) {
        return true;
    }

    @Override
    public boolean isUnlimited() {
        return true;
    }
}

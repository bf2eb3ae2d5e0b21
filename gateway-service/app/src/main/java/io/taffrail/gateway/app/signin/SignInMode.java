package io.taffrail.gateway.app.signin;

import io.taffrail.kernel.access.AccessRules;

/** Whether HTTP clients must authenticate. */
public enum SignInMode {
    /** Required if this node or the controllers have an authorizer. */
    AUTO,
    /** Always required. Without an authorizer, every authenticated user has all permissions. */
    REQUIRED,
    /** A client without credentials is the user ANONYMOUS, which ACLs can name. */
    OPTIONAL;

    /** Whether these rules reject a client without credentials. */
    public boolean rejectsAnonymous(AccessRules rules) {
        return switch (this) {
            case AUTO -> rules.settings().areAclsOn();
            case REQUIRED -> true;
            case OPTIONAL -> false;
        };
    }
}

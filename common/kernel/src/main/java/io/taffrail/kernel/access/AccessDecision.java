package io.taffrail.kernel.access;

import java.util.List;

/**
 * An authorization decision and its reason.
 *
 * @param acls the deciding ACLs or, if none decides, all ACLs of the resource
 */
public record AccessDecision(boolean isAllowed, Reason reason, List<Acl> acls) {

    /** The reason for the decision. */
    public enum Reason {
        /** There is no authorizer, so everything is allowed. */
        NO_AUTHORIZER,
        /** ACLs do not apply to super users and nodes. */
        SUPER_USER,
        /** The resource has no ACL, so {@code allow.everyone.if.no.acl.found} decides. */
        NO_ACL,
        /** An ACL denies it. */
        DENIED,
        /** ACLs allow it. */
        ALLOWED,
        /** The resource has ACLs, but none allows it. */
        NOT_ALLOWED
    }

    public AccessDecision {
        acls = List.copyOf(acls);
    }
}

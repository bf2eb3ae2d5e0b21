package io.taffrail.kernel.access;

import java.util.Set;

/**
 * A node's authorization settings other than ACLs.
 *
 * @param areAclsOn whether there is an authorizer; without one, everything is allowed
 * @param superUsers the users who have every permission ({@code super.users})
 * @param allowsWithoutAcl whether everyone may access a resource without ACLs ({@code
 *     allow.everyone.if.no.acl.found})
 */
public record AccessSettings(
        boolean areAclsOn, Set<Principal> superUsers, boolean allowsWithoutAcl) {

    public static final AccessSettings OFF = new AccessSettings(false, Set.of(), true);

    public AccessSettings {
        superUsers = Set.copyOf(superUsers);
    }
}

package io.taffrail.kernel.access;

/**
 * One entry of an access control list.
 *
 * @param principal {@link Principal#EVERYONE} for all users
 * @param host an address, a range such as {@code 10.0.0.0/8}, or {@code *} for all
 * @param isAllowed whether it allows or denies; a denial takes precedence
 */
public record Acl(
        ResourcePattern resource,
        Principal principal,
        String host,
        Operation operation,
        boolean isAllowed) {

    /** Whether the ACL applies to this caller, regardless of the operation. */
    boolean appliesTo(Caller caller, Account account) {
        boolean isOfGroup =
                principal.type().equals(Principal.GROUP)
                        && (caller.groups().contains(principal.name())
                                || account.groups().contains(principal.name())
                                || (!isAllowed && caller.groups().contains(TokenGroups.UNKNOWN)));
        boolean isOfCaller =
                principal.equals(caller.principal())
                        || principal.equals(Principal.EVERYONE)
                                && caller.principal().type().equals(Principal.USER);
        return (isOfCaller || isOfGroup) && HostRange.includes(host, caller.host());
    }

    /**
     * Whether the ACL applies to that operation. An allow ACL also covers implied operations, and a
     * deny ACL does not.
     */
    boolean coversOperation(Operation requested) {
        return isAllowed
                ? requested.impliedBy().contains(operation)
                : operation == requested || operation == Operation.ALL;
    }
}

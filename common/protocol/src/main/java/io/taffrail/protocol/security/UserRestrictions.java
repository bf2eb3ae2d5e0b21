package io.taffrail.protocol.security;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import java.util.Set;

/**
 * Restricts users' permissions on a listener once nodes authenticate.
 *
 * @param areNodesAuthenticated whether nodes authenticate; otherwise any user could be a node
 * @param isControllerListener whether the listener is only for nodes and super users
 * @param superUsers those in the node's properties file, which apply even without an authorizer
 */
record UserRestrictions(
        boolean areNodesAuthenticated, boolean isControllerListener, Set<Principal> superUsers) {

    static final UserRestrictions NONE = new UserRestrictions(false, false, Set.of());

    /**
     * @param rules the caller's permissions under the cluster's rules
     */
    Access of(Access rules, AccessSettings settings) {
        Caller caller = rules.caller();
        boolean isUnrestricted =
                !areNodesAuthenticated
                        || caller.isNode()
                        || superUsers.contains(caller.principal())
                        || settings.superUsers().contains(caller.principal());
        if (isUnrestricted) {
            return rules;
        }
        if (isControllerListener) {
            return new DenyAll(caller);
        }
        // Only an explicit ACL gives a user CLUSTER_ACTION.
        return settings.areAclsOn()
                        && rules.isGranted(
                                Operation.CLUSTER_ACTION,
                                ResourceKind.CLUSTER,
                                ResourceKind.CLUSTER_NAME)
                ? rules
                : new WithoutClusterAction(rules);
    }

    private record DenyAll(Caller caller) implements Access {

        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return false;
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return false;
        }
    }

    private record WithoutClusterAction(Access rules) implements Access {

        @Override
        public Caller caller() {
            return rules.caller();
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
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return operation != Operation.CLUSTER_ACTION && rules.allows(operation, kind, name);
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return operation != Operation.CLUSTER_ACTION && rules.allowsAny(operation, kind);
        }
    }
}

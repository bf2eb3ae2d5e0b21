package io.taffrail.protocol.security;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessSettings;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import java.util.Set;

/**
 * What a listener leaves of the rights of its users, once nodes prove that they are nodes.
 *
 * @param areNodesKnown whether they do; until then a user could be one
 * @param isOfControllers whether it is for nodes and super users alone
 * @param superUsers those of the node's own file, which count without an authorizer too
 */
record UserLimits(boolean areNodesKnown, boolean isOfControllers, Set<Principal> superUsers) {

    static final UserLimits NONE = new UserLimits(false, false, Set.of());

    /**
     * @param rules what the caller may do by the cluster's rules
     */
    Access of(Access rules, AccessSettings settings) {
        Caller caller = rules.caller();
        boolean isFree =
                !areNodesKnown
                        || caller.isNode()
                        || superUsers.contains(caller.principal())
                        || settings.superUsers().contains(caller.principal());
        if (isFree) {
            return rules;
        }
        if (isOfControllers) {
            return new Nothing(caller);
        }
        // An ACL may give a user the right of a node, and nothing else does.
        return settings.areAclsOn()
                        && rules.isGranted(
                                Operation.CLUSTER_ACTION,
                                ResourceKind.CLUSTER,
                                ResourceKind.CLUSTER_NAME)
                ? rules
                : new NothingOfNodes(rules);
    }

    private record Nothing(Caller caller) implements Access {

        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return false;
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            return false;
        }
    }

    private record NothingOfNodes(Access rules) implements Access {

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

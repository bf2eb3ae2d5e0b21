package io.taffrail.gateway.admin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.CredentialPermissions;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that protect administrators from mistakes with users and groups. */
final class AccountChecks {

    private AccountChecks() {}

    /**
     * The users with a password who may alter the cluster.
     *
     * @param sender the caller, whose address is matched against ACLs that name a host
     */
    static List<String> administrators(AccessImage access, CallerAccess sender) {
        var rules = new AccessRules(sender.rules().settings(), access);
        return access.users().stream()
                .filter(user ->
                        rules.of(new Caller(Principal.user(user), sender.caller().host()))
                                .allowsOnCluster(Operation.ALTER))
                .toList();
    }

    /** Rejects a change of ACLs after which no user with a password could undo it. */
    static void requireAdministrator(
            AccessImage access, CallerAccess sender, List<Acl> added, List<Acl> removed) {
        AccessImage after = access;
        for (Acl acl : added) {
            after = after.with(acl);
        }
        for (Acl acl : removed) {
            after = after.without(acl);
        }
        List<String> before = administrators(access, sender);
        if (!before.isEmpty() && administrators(after, sender).isEmpty()) {
            throw conflict(
                    "This change would leave no administrator with a password: %s would lose ALTER on the cluster. Add another administrator first, or add force=true."
                            .formatted(String.join(", ", before)));
        }
    }

    /**
     * @param rejection from {@link CredentialPermissions}
     */
    static void requirePermitted(@Nullable String rejection) {
        if (rejection != null) {
            throw Cluster.rejected(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, rejection);
        }
    }

    static ProblemException lastAdministrator(String user) {
        return conflict(
                "User "
                        + user
                        + " is the only administrator with a password. Add another one first, or add force=true.");
    }

    private static ProblemException conflict(String detail) {
        return new ProblemException(
                new Problem(409, 409, "conflict", "Last administrator", detail, false));
    }

    /** A name in the form that ACLs use would be accepted, and then match no user. */
    static void requireNoPrefix(String type, String name) {
        if (name.startsWith(type + ":")) {
            throw Cluster.invalid(
                    "'%s' is a principal, not a name. Omit the prefix '%s:'."
                            .formatted(name, type));
        }
    }
}

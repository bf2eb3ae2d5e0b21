package io.taffrail.gateway.rest.v3;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import java.util.List;

/** Checks that protect administrators from mistakes with users and groups. */
final class AccountChecks {

    private AccountChecks() {}

    /**
     * The users with a password who may alter the cluster.
     *
     * @param sender whose address applies to ACLs that name a host
     */
    static List<String> administrators(AccessImage access, CallerAccess sender) {
        var rules = new AccessRules(sender.rules().settings(), access);
        return access.users().stream()
                .filter(user ->
                        rules.of(new Caller(Principal.user(user), sender.caller().host()))
                                .allowsOnCluster(Operation.ALTER))
                .toList();
    }

    static ProblemException lastAdministrator(String user) {
        return new ProblemException(
                new Problem(
                        409,
                        409,
                        "conflict",
                        "Last administrator",
                        "User "
                                + user
                                + " is the only administrator with a password. Add another one first, or add force=true.",
                        false));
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

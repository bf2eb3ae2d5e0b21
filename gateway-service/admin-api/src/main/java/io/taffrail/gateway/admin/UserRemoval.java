package io.taffrail.gateway.admin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.AccessAdmin;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Principal;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The resources that are removed with a user.
 *
 * @param removesAcls false if a resource without ACLs is open to everyone
 */
record UserRemoval(
        String user,
        boolean hasPassword,
        List<String> keys,
        List<String> groups,
        List<Acl> acls,
        boolean removesAcls,
        boolean isLastAdministrator) {

    static UserRemoval of(AccessImage access, CallerAccess sender, String user) {
        AccessRules rules = sender.rules();
        boolean removesAcls = rules.settings().areAclsOn() && !rules.settings().allowsWithoutAcl();
        return new UserRemoval(
                user,
                !access.credentials(user).isEmpty(),
                access.apiKeys().values().stream()
                        .filter(key -> key.user().equals(user))
                        .map(ApiKey::id)
                        .toList(),
                access.account(user).groups().stream().sorted().toList(),
                access.acls().stream()
                        .filter(acl ->
                                removesAcls
                                        && acl.isAllowed()
                                        && acl.principal().equals(Principal.user(user)))
                        .toList(),
                removesAcls,
                rules.settings().areAclsOn()
                        && AccountChecks.administrators(access, sender).equals(List.of(user)));
    }

    boolean isEmpty() {
        return !hasPassword && keys.isEmpty() && groups.isEmpty() && acls.isEmpty();
    }

    Plan plan(List<String> salts) {
        return new Plan(
                "delete_user",
                List.of(
                        Plan.target(
                                "user_name",
                                user,
                                "exists",
                                hasPassword,
                                "api_keys",
                                String.join(",", keys),
                                "groups",
                                String.join(",", groups),
                                "acls",
                                acls.size())),
                salts + " " + acls);
    }

    /**
     * The separate deletions for rules levels below 6, where the controller cannot do them in one
     * step. The password is deleted first.
     */
    List<Supplier<CompletableFuture<CallResult<Done>>>> steps(AccessAdmin admin) {
        List<Supplier<CompletableFuture<CallResult<Done>>>> steps = new ArrayList<>();
        if (hasPassword) {
            steps.add(() -> admin.deletePassword(user));
        }
        keys.forEach(id -> steps.add(() -> admin.deleteKey(id)));
        acls.forEach(acl ->
                steps.add(() ->
                        admin.removeAcls(AclFilter.of(acl))
                                .thenApply(removed -> removed.map(_ -> Done.DONE))));
        return steps;
    }
}

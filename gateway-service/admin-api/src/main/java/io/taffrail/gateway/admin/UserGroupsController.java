package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.AccessResources.UserGroup;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Account;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Groups of users, which ACLs can name. A group exists while it has members. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/user-groups", produces = "application/json")
@Tag(name = "users (v3)")
public final class UserGroupsController {

    private final Cluster cluster;

    public UserGroupsController(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Lists the groups that are managed here. Groups from token claims are not listed. */
    @GetMapping
    Listing<UserGroup> list(HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        Map<String, List<String>> members = new TreeMap<>();
        cluster.image(clusterId)
                .access()
                .accounts()
                .forEach((user, account) ->
                        account.groups()
                                .forEach(group ->
                                        members.computeIfAbsent(group, _ -> new ArrayList<>())
                                                .add(user)));
        return new Listing<>(
                "KafkaUserGroupList",
                Addresses.of(request, clusterId).list("user-groups"),
                members.entrySet().stream()
                        .map(group ->
                                new UserGroup(
                                        "KafkaUserGroup",
                                        clusterId,
                                        group.getKey(),
                                        group.getValue()))
                        .toList());
    }

    @PutMapping("/{group}/members/{user}")
    ResponseEntity<Void> add(
            @PathVariable("cluster") String clusterId,
            @PathVariable("group") String group,
            @PathVariable("user") String user) {
        MetadataImage image = cluster.image(clusterId);
        AccountChecks.requireNoPrefix(Principal.GROUP, group);
        AccountChecks.requireNoPrefix(Principal.USER, user);
        PlanRequest.ofThread()
                .confirm(() ->
                        Plan.of("add_group_member", "group_name", group, "user_name", user)
                                .withEffects(() -> unknownUser(image, user)));
        return set(group, user, true);
    }

    /**
     * It is no error, because the cluster does not know the users of a provider or a certificate.
     */
    private List<Effect> unknownUser(MetadataImage image, String user) {
        return UserRemoval.of(image, cluster.caller(), user).isEmpty()
                ? List.of(
                        Effect.note(
                                "User %s has no password, API key or ACL. Check the name, unless the user authenticates with a token or a certificate."
                                        .formatted(user)))
                : List.of();
    }

    /** Removes a member. If that leaves no administrator with a password, force is required. */
    @DeleteMapping("/{group}/members/{user}")
    ResponseEntity<Void> remove(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("group") String group,
            @PathVariable("user") String user) {
        AccessImage access = cluster.image(clusterId).access();
        if (!access.account(user).groups().contains(group)) {
            throw Cluster.notFound(
                    404, "User " + user + " is not a member of group " + group + ".");
        }
        if (!PlanRequest.flag(request, "force") && removesLastAdministrator(access, group, user)) {
            throw AccountChecks.lastAdministrator(user);
        }
        PlanRequest.ofThread()
                .confirm(() ->
                        Plan.of("remove_group_member", "group_name", group, "user_name", user));
        return set(group, user, false);
    }

    private boolean removesLastAdministrator(AccessImage access, String group, String user) {
        Account account = access.account(user);
        Set<String> groups = new HashSet<>(account.groups());
        groups.remove(group);
        AccessImage after =
                access.withAccount(
                        user, new Account(groups, account.deletedMs(), account.signedOut()));
        return AccountChecks.administrators(access, cluster.caller()).contains(user)
                && AccountChecks.administrators(after, cluster.caller()).isEmpty();
    }

    private ResponseEntity<Void> set(String group, String user, boolean isMember) {
        cluster.execute(
                cluster.accounts()
                        .change(
                                cluster.caller().caller(),
                                new AccessChange.SetMembership(group, user, isMember)),
                image -> image.access().account(user).groups().contains(group) == isMember);
        return ResponseEntity.noContent().build();
    }
}

package io.taffrail.gateway.admin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Creator;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The resources that are removed with a user.
 *
 * @param work the stored work that runs as the user, and stops
 * @param removesAcls false if a resource without ACLs is open to everyone, or if the ACLs of that
 *     name apply to other clients
 */
record UserRemoval(
        String user,
        boolean hasPassword,
        List<String> keys,
        List<String> groups,
        List<Acl> acls,
        List<String> work,
        List<String> quotas,
        boolean removesAcls,
        boolean isLastAdministrator) {

    static UserRemoval of(MetadataImage image, CallerAccess sender, String user) {
        AccessImage access = image.access();
        AccessRules rules = sender.rules();
        boolean removesAcls =
                rules.settings().areAclsOn()
                        && !rules.settings().allowsWithoutAcl()
                        && !Principal.user(user).isReserved();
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
                work(image, user),
                access.quotas().entrySet().stream()
                        .filter(each -> user.equals(each.getKey().user()))
                        .flatMap(each -> each.getValue().keySet().stream())
                        .distinct()
                        .sorted()
                        .toList(),
                removesAcls,
                rules.settings().areAclsOn()
                        && AccountChecks.administrators(access, sender).equals(List.of(user)));
    }

    private static List<String> work(MetadataImage image, String user) {
        AccessImage access = image.access();
        Map<String, Creator> all = new TreeMap<>();
        access.webhooks()
                .forEach((id, each) ->
                        all.put(
                                "webhook %s of topic %s".formatted(id.name(), id.topic()),
                                new Creator(each.creator(), each.authorizedMs())));
        access.inbound()
                .forEach((id, each) ->
                        all.put(
                                "inbound endpoint %s of topic %s".formatted(id.name(), id.topic()),
                                each.creator()));
        for (ConfigResource each : image.configuredResources()) {
            if (DeadLetterPermissions.creator(image, each.name()) instanceof Creator creator) {
                all.put("dead letters of group " + each.name(), creator);
            }
        }
        all.values()
                .removeIf(each ->
                        !each.caller().principal().equals(Principal.user(user))
                                || each.rejection(Creator.Unauthenticated.ANONYMOUS, access)
                                        != null);
        return List.copyOf(all.keySet());
    }

    boolean isEmpty() {
        return !hasPassword
                && keys.isEmpty()
                && groups.isEmpty()
                && acls.isEmpty()
                && work.isEmpty();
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
                                        acls.size(),
                                        "stored_work",
                                        String.join(",", work))),
                        salts + " " + acls)
                .withEffects(this::effects);
    }

    private List<Effect> effects() {
        List<Effect> effects = new ArrayList<>();
        work.forEach(each -> effects.add(Effect.note("This stops the " + each + ".")));
        if (!quotas.isEmpty()) {
            effects.add(
                    Effect.note(
                            "The user's quotas (%s) are kept, and apply to a new user of this name."
                                    .formatted(String.join(", ", quotas))));
        }
        return effects;
    }
}

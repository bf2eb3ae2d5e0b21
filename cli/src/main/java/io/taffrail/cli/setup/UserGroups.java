package io.taffrail.cli.setup;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.setup.Change.Difference;
import io.taffrail.plan.Effect;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** User groups. A group exists while it has members. */
final class UserGroups implements Kind {

    private static final String MEMBER = "user-groups/%s/members/%s";

    @Override
    public void plan(Planning planning) throws InterruptedException {
        Api api = planning.api();
        Map<String, List<String>> existing = read(api);
        planning.forEach(
                Section.USER_GROUPS,
                entry -> {
                    String group = entry.text("name");
                    List<String> before =
                            Objects.requireNonNullElse(existing.remove(group), List.of());
                    var named = new TreeSet<>(entry.texts("members"));
                    if (group.startsWith("Group:")
                            || named.stream()
                                    .anyMatch(user -> user.isBlank() || user.startsWith("User:"))) {
                        throw new Rejection(
                                "A user group and its members have plain names. Remove Group: or User:, and any empty name.");
                    }
                    List<String> added =
                            named.stream().filter(user -> !before.contains(user)).toList();
                    if (!added.isEmpty()) {
                        api.requireAlterOnCluster();
                    }
                    planning.add(
                            entry.line(),
                            Change.of(
                                    before.isEmpty() && !added.isEmpty(),
                                    Section.USER_GROUPS,
                                    group,
                                    added.stream()
                                            .map(user -> new Difference("member", null, user))
                                            .toList(),
                                    List.of()),
                            "",
                            () -> {
                                for (String user : added) {
                                    api.send("PUT", Api.path(MEMBER, group, user), null);
                                }
                            });
                    prune(
                            planning,
                            group,
                            before.stream().filter(user -> !named.contains(user)).toList());
                });
        for (Map.Entry<String, List<String>> group : existing.entrySet()) {
            prune(planning, group.getKey(), group.getValue());
        }
    }

    private static void prune(Planning planning, String group, List<String> users)
            throws InterruptedException {
        for (String user : planning.pruned().match(group) ? users : List.<String>of()) {
            String path = Api.path(MEMBER, group, user);
            List<Effect> effects = Api.effects(planning.api().dryRun("DELETE", path, null));
            planning.add(
                    0,
                    Change.deletion(
                            Section.USER_GROUPS, "member " + user + " of " + group, effects),
                    "",
                    () -> planning.api().find("DELETE", path, null));
        }
    }

    private static Map<String, List<String>> read(Api api) throws InterruptedException {
        Map<String, List<String>> groups = new TreeMap<>();
        for (JsonNode each : api.list("user-groups", "data")) {
            groups.put(
                    each.path("group_name").asString(),
                    each.path("members").valueStream().map(JsonNode::asString).sorted().toList());
        }
        return groups;
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        return read(exporting.api()).entrySet().stream()
                .filter(each -> exporting.selected().match(each.getKey()))
                .map(each -> Output.object("name", each.getKey(), "members", each.getValue()))
                .toList();
    }
}

package io.taffrail.cli.setup;

import io.taffrail.cli.command.GatewayClient;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** ACLs. They are skipped without an authorizer, so that a test node can take production's file. */
final class Acls implements Kind {

    private static final int NO_AUTHORIZER = 40002;
    private static final int BATCH_ACLS = 1_000;

    @Override
    public void plan(Planning planning) throws InterruptedException {
        Api api = planning.api();
        Set<Acl> existing = read(api);
        Set<Acl> named = new HashSet<>();
        List<Acl> added = new ArrayList<>();
        planning.forEach(
                Section.ACLS,
                entry -> {
                    for (Acl acl : Acl.of(entry)) {
                        if (named.add(acl) && (existing == null || !existing.contains(acl))) {
                            if (acl.lackOfEffect() instanceof String why) {
                                throw new Rejection(why);
                            }
                            added.add(acl);
                        }
                    }
                });
        if (existing == null) {
            if (!named.isEmpty()) {
                planning.note(
                        "The cluster has no authorizer, so it allows everything. Skipped %s."
                                .formatted(Effect.count(named.size(), "ACL")));
            }
            return;
        }
        List<Acl> removed =
                existing.stream()
                        .filter(acl -> acl.isIn(planning.pruned()) && !named.contains(acl))
                        .toList();
        if (!added.isEmpty() || !removed.isEmpty()) {
            api.requireAlterOnCluster();
        }
        planning.addUnchanged(named.size() - added.size());
        // A run that is interrupted must not leave a grant without its exception.
        added.sort(Comparator.comparing(acl -> acl.permission().equals(Acl.ALLOW)));
        for (List<Acl> batch : added.stream().gather(Gatherers.windowFixed(BATCH_ACLS)).toList()) {
            planning.add(
                    new Step(
                            planning.entries(Section.ACLS).getFirst().line(),
                            batch.stream()
                                    .map(acl ->
                                            Change.of(
                                                    true,
                                                    Section.ACLS,
                                                    acl.text(),
                                                    List.of(),
                                                    List.of()))
                                    .toList(),
                            "",
                            () ->
                                    api.send(
                                            "POST",
                                            "acls:batch",
                                            Map.of(
                                                    "data",
                                                    batch.stream().map(Acl::json).toList()))));
        }
        for (Acl acl :
                removed.stream()
                        .sorted(Comparator.comparing(each -> !each.permission().equals(Acl.ALLOW)))
                        .toList()) {
            String path =
                    acl.json().entrySet().stream()
                            .map(each ->
                                    each.getKey()
                                            + "="
                                            + GatewayClient.encoded(
                                                    String.valueOf(each.getValue())))
                            .collect(Collectors.joining("&", "acls?", ""));
            if (acl.type().equals(Acl.CLUSTER)) {
                // It is rejected if no administrator would remain.
                api.dryRun("DELETE", path, null);
            }
            planning.add(
                    0,
                    Change.deletion(Section.ACLS, acl.text(), List.of()),
                    "",
                    () -> api.send("DELETE", path, null));
        }
    }

    /** In the gateway's order; null without an authorizer. */
    private static @Nullable Set<Acl> read(Api api) throws InterruptedException {
        try {
            return api.list("acls", "data").stream()
                    .map(Acl::of)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (Rejection e) {
            if (e.errorCode() != NO_AUTHORIZER) {
                throw e;
            }
            return null;
        }
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        Set<Acl> existing = read(exporting.api());
        Map<Map<String, @Nullable Object>, List<String>> operations = new LinkedHashMap<>();
        for (Acl acl : existing == null ? Set.<Acl>of() : existing) {
            if (acl.isIn(exporting.selected())) {
                Map<String, @Nullable Object> entry = acl.json();
                entry.remove("operation");
                entry.remove("pattern_type", Acl.LITERAL);
                entry.remove("permission", Acl.ALLOW);
                entry.remove("host", Acl.ANY_HOST);
                operations.computeIfAbsent(entry, _ -> new ArrayList<>()).add(acl.operation());
            }
        }
        List<Map<String, @Nullable Object>> entries = new ArrayList<>();
        operations.forEach((fields, all) -> {
            Map<String, @Nullable Object> entry = new LinkedHashMap<>(fields);
            entry.put("operation", all.size() == 1 ? all.getFirst() : all);
            entries.add(entry);
        });
        return entries;
    }
}

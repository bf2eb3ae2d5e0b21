package io.taffrail.cli.setup;

import io.taffrail.cli.setup.Change.Difference;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Quotas. An entity is a map of the fields that it has of user, client_id and ip. */
final class Quotas implements Kind {

    private static final String ALTER = "quotas:alter";

    @Override
    public void plan(Planning planning) throws InterruptedException {
        Map<Map<String, String>, Map<String, String>> existing = read(planning.api());
        planning.forEach(
                Section.QUOTAS,
                entry -> {
                    Map<String, String> entity = entity(entry.fields());
                    if (entity.isEmpty() || entry.settings("quotas").isEmpty()) {
                        throw new Rejection(
                                "A quota needs a user, client_id or ip, and at least one value. Add what is missing.");
                    }
                    Map<String, String> before =
                            Objects.requireNonNullElse(existing.remove(entity), Map.of());
                    Map<String, @Nullable String> named = entry.plainSettings("quotas");
                    named.replaceAll((name, value) -> value == null ? null : number(name, value));
                    add(planning, entry.line(), entity, before, named);
                });
        for (var other : existing.entrySet()) {
            if (isIn(other.getKey(), planning.pruned())) {
                add(planning, 0, other.getKey(), other.getValue(), Map.of());
            }
        }
    }

    private static void add(
            Planning planning,
            int line,
            Map<String, String> entity,
            Map<String, String> before,
            Map<String, @Nullable String> named)
            throws InterruptedException {
        Map<String, @Nullable String> wanted = new TreeMap<>();
        if (isIn(entity, planning.pruned())) {
            before.keySet().forEach(name -> wanted.put(name, null));
        }
        wanted.putAll(named);
        List<Difference> differences = new ArrayList<>();
        Map<String, @Nullable Double> values = new TreeMap<>();
        wanted.forEach((name, value) -> {
            if (!Objects.equals(before.get(name), value)) {
                differences.add(new Difference(name, before.get(name), value));
                values.put(name, value == null ? null : Double.valueOf(value));
            }
        });
        Map<String, Object> body = new LinkedHashMap<>(entity);
        body.put("quotas", values);
        if (!values.isEmpty()) {
            planning.api().dryRun("POST", ALTER, body);
        }
        String name =
                entity.entrySet().stream()
                        .map(each -> each.getKey() + " " + each.getValue())
                        .collect(Collectors.joining(" and ", "of ", ""));
        planning.add(
                line,
                named.isEmpty()
                        ? new Change(
                                Change.Action.DELETE, Section.QUOTAS, name, differences, List.of())
                        : Change.of(
                                before.isEmpty() && !values.isEmpty(),
                                Section.QUOTAS,
                                name,
                                differences,
                                List.of()),
                "",
                () -> planning.api().send("POST", ALTER, body));
    }

    /** In the form in which the cluster's double is compared with it. */
    private static String number(String name, String text) {
        try {
            return BigDecimal.valueOf(new BigDecimal(text).doubleValue())
                    .stripTrailingZeros()
                    .toPlainString();
        } catch (NumberFormatException e) {
            throw new Rejection("%s is '%s'. Use a number.".formatted(name, text));
        }
    }

    /** A user's quota for one client id belongs to that user. */
    private static boolean isIn(Map<String, String> entity, Prefixes prefixes) {
        return prefixes.match(entity.getOrDefault("user", entity.getOrDefault("client_id", "")));
    }

    private static Map<String, String> entity(JsonNode fields) {
        Map<String, String> entity = new LinkedHashMap<>();
        Section.QUOTAS.identity().stream()
                .filter(fields::hasNonNull)
                .forEach(name -> entity.put(name, fields.path(name).asString()));
        return entity;
    }

    private static Map<Map<String, String>, Map<String, String>> read(Api api)
            throws InterruptedException {
        Map<Map<String, String>, Map<String, String>> all = new LinkedHashMap<>();
        for (JsonNode each : api.list("quotas", "data")) {
            Map<String, String> values = new TreeMap<>();
            each.path("quotas")
                    .forEachEntry(
                            (name, value) -> values.put(name, number(name, value.asString())));
            all.put(entity(each), values);
        }
        return all;
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        List<Map<String, @Nullable Object>> entries = new ArrayList<>();
        read(exporting.api())
                .forEach((entity, values) -> {
                    if (isIn(entity, exporting.selected())) {
                        Map<String, @Nullable Object> entry = new LinkedHashMap<>(entity);
                        entry.put("quotas", values);
                        entries.add(entry);
                    }
                });
        return entries;
    }
}

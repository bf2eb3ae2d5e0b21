package io.taffrail.cli.setup;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.setup.Change.Difference;
import io.taffrail.cli.setup.Exporting.Secret;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Webhooks. None is deleted, because that would delete its position. */
final class Webhooks implements Kind {

    static final String GROUP_PREFIX = "webhook:";

    private static final String PATH = "/topics/%s/webhooks/%s";
    private static final int CONCURRENCY = 32;
    private static final int CONCURRENCY_OF_TARGETS = 128;

    static String group(String topic, String name) {
        return GROUP_PREFIX + topic + ":" + name;
    }

    @Override
    public void plan(Planning planning) throws InterruptedException {
        Map<String, JsonNode> existing = read(planning.api());
        planning.forEach(
                Section.WEBHOOKS,
                entry ->
                        plan(
                                planning,
                                entry,
                                existing.remove(group(entry.text("topic"), entry.text("name")))));
        for (JsonNode other : existing.values()) {
            String topic = other.path("topic").asString();
            if (planning.pruned().match(topic)) {
                planning.note(
                        "Webhook %2$s on topic %1$s is not in the file, but keeps its position and still delivers. To delete it, run `taffrail webhook delete %1$s %2$s`."
                                .formatted(topic, other.path("name").asString()));
            }
        }
    }

    private static void plan(Planning planning, Entry entry, @Nullable JsonNode before)
            throws InterruptedException {
        String topic = entry.text("topic");
        String name = entry.text("name");
        String path = Api.path(PATH, topic, name);
        ObjectNode body = GroupSettings.body(entry, "topic", "name");
        Set<String> pruned =
                before != null && planning.pruned().match(topic)
                        ? prune(entry, body, before)
                        : Set.of();
        if (before != null) {
            // It applies only to a new webhook, and is not stored.
            body.withObjectProperty("configs").remove(GroupSettings.START);
        }
        SecretPut put = SecretPut.plan(planning, topic, path, body, before != null);
        List<Difference> differences = new ArrayList<>();
        for (Difference each : GroupSettings.differences(put.plan(), pruned)) {
            if (each.name().equals("url")) {
                differences.add(new Difference("url", origin(each.before()), origin(each.after())));
            } else if (!each.name().equals("header_names")) {
                differences.add(each);
            }
        }
        // The dry run lists their names whenever a name or a value changes.
        put.plan()
                .path("targets")
                .valueStream()
                .filter(each -> each.path("name").asString("").equals("header_names"))
                .forEach(each ->
                        differences.add(
                                new Difference(
                                        "headers",
                                        headers(each.path("before")),
                                        headers(each.path("after")))));
        planning.add(
                entry.line(),
                put.change(
                        before == null,
                        Section.WEBHOOKS,
                        name + " on topic " + topic,
                        before == null
                                ? GroupSettings.withoutDefaults(differences, defaults(body))
                                : differences),
                put.state(),
                group(topic, name),
                () -> {
                    if (put.send(planning.api()).has("secret") && !entry.has("secret")) {
                        planning.note(
                                "Webhook %2$s has a generated secret, which is not shown. To verify its requests, set secret in the file, or run `taffrail webhook rotate %1$s %2$s`."
                                        .formatted(topic, name));
                    }
                });
    }

    private static Set<String> prune(Entry entry, ObjectNode body, JsonNode webhook) {
        if (!entry.has("headers")) {
            body.putObject("headers");
        }
        if (!entry.has("body")) {
            body.put("body", "record");
        }
        if (!entry.has("concurrency")) {
            body.put("concurrency", concurrency(webhook));
        }
        return GroupSettings.prune(
                body, List.of(entry), hasTargets(webhook) ? GroupSettings.OF_TARGETS : Map.of());
    }

    /** A URL's path and query can contain a credential. */
    private static @Nullable String origin(@Nullable String url) {
        return url == null
                ? null
                : url.replaceFirst("(?s)^([^/?]*//[^/?]*)[/?].+", "$1/" + Change.HIDDEN);
    }

    private static @Nullable String headers(JsonNode names) {
        return names.isEmpty()
                ? null
                : String.join(
                        ", ",
                        names.valueStream()
                                .map(name -> name.asString() + "=" + Change.HIDDEN)
                                .toList());
    }

    private static boolean hasTargets(JsonNode webhook) {
        return webhook.path("targets").asBoolean(false);
    }

    private static int concurrency(JsonNode webhook) {
        return hasTargets(webhook) ? CONCURRENCY_OF_TARGETS : CONCURRENCY;
    }

    private static Map<String, String> defaults(JsonNode webhook) {
        Map<String, String> defaults = new HashMap<>(GroupSettings.OF_WEBHOOK);
        defaults.putAll(hasTargets(webhook) ? GroupSettings.OF_TARGETS : Map.of());
        defaults.put("concurrency", Integer.toString(concurrency(webhook)));
        return defaults;
    }

    /** By group. */
    private static Map<String, JsonNode> read(Api api) throws InterruptedException {
        Map<String, JsonNode> all = new TreeMap<>();
        api.list("/topics/*/webhooks", "webhooks")
                .forEach(each -> all.put(each.path("group").asString(), each));
        return all;
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        List<JsonNode> webhooks =
                read(exporting.api()).values().stream()
                        .filter(each ->
                                exporting.includes(
                                        Section.WEBHOOKS,
                                        each.path("topic").asString(),
                                        each.path("name").asString()))
                        .toList();
        Map<String, Map<String, String>> settings = GroupSettings.read(exporting, webhooks);
        List<Map<String, @Nullable Object>> entries = new ArrayList<>();
        for (JsonNode webhook : webhooks) {
            String topic = webhook.path("topic").asString();
            String name = webhook.path("name").asString();
            String words = "webhook " + topic + " " + name + " ";
            Map<String, @Nullable Object> entry = Output.object("topic", topic, "name", name);
            entry.putAll(
                    hasTargets(webhook)
                            ? Output.object("targets", true)
                            : Output.object(
                                    "url",
                                    new Secret(words + "url"),
                                    "secret",
                                    new Secret(words + "secret")));
            Map<String, Secret> headers = new TreeMap<>();
            webhook.path("header_names")
                    .forEach(header ->
                            headers.put(header.asString(), new Secret(words + header.asString())));
            if (!headers.isEmpty()) {
                entry.put("headers", headers);
            }
            if (webhook.path("body").asString().equals("value")) {
                entry.put("body", "value");
            }
            if (webhook.path("concurrency").asInt() != concurrency(webhook)) {
                entry.put("concurrency", webhook.path("concurrency").asInt());
            }
            GroupSettings.export(entry, webhook.path("queue"), settings, defaults(webhook));
            entries.add(entry);
        }
        return entries;
    }
}

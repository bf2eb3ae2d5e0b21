package io.taffrail.cli.setup;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.setup.Change.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Inbound endpoints. */
final class InboundEndpoints implements Kind {

    private static final String PATH = "/topics/%s/inbound/%s";
    private static final int RATE_MAX = 1_000;

    /** A pause stays, because a promotion or an operator has chosen it. */
    private static final Set<String> NEVER_PRUNED = Set.of("secret", "paused");

    /** The other texts that the gateway describes belong to the sender, unless that is hmac. */
    private static final Set<String> OF_EVERY_SENDER =
            Set.of("key_from", "type_from", "public_url");

    @Override
    public void plan(Planning planning) throws InterruptedException {
        Map<String, JsonNode> existing = read(planning.api());
        planning.forEach(
                Section.INBOUND,
                entry ->
                        plan(
                                planning,
                                entry,
                                existing.remove(
                                        Api.path(PATH, entry.text("topic"), entry.text("name")))));
        for (Map.Entry<String, JsonNode> other : existing.entrySet()) {
            String topic = other.getValue().path("topic").asString();
            if (planning.pruned().match(topic)) {
                JsonNode plan = planning.api().dryRun("DELETE", other.getKey(), null);
                planning.add(
                        0,
                        Change.deletion(
                                Section.INBOUND,
                                other.getValue().path("name").asString() + " on topic " + topic,
                                Api.effects(plan)),
                        plan.path("plan_id").asString(),
                        () -> planning.api().find("DELETE", other.getKey(), null));
            }
        }
    }

    private static void plan(Planning planning, Entry entry, @Nullable JsonNode before)
            throws InterruptedException {
        String topic = entry.text("topic");
        String name = entry.text("name");
        ObjectNode body = entry.body("topic", "name");
        if (planning.pruned().match(topic)) {
            Section.INBOUND.fields().stream()
                    .map(Field::name)
                    .filter(field -> !entry.has(field) && !NEVER_PRUNED.contains(field))
                    .forEach(body::putNull);
        }
        SecretPut put =
                SecretPut.plan(planning, topic, Api.path(PATH, topic, name), body, before != null);
        if (put.plan().at("/targets/0/topic_id").isNull() && !planning.isNewTopic(topic)) {
            throw new Rejection("Topic %s does not exist. Add it to topics.".formatted(topic));
        }
        List<Difference> differences = new ArrayList<>();
        for (Difference each : GroupSettings.differences(put.plan(), Set.of())) {
            if (each.name().equals("secret_count")) {
                differences.add(
                        new Difference(
                                "secret", null, "0".equals(each.after()) ? null : Change.HIDDEN));
            } else if (before == null || !hasAlready(before, each)) {
                differences.add(each);
            }
        }
        planning.add(
                entry.line(),
                put.change(
                        before == null, Section.INBOUND, name + " on topic " + topic, differences),
                put.state(),
                () -> {
                    JsonNode endpoint = put.send(planning.api());
                    if (before == null) {
                        planning.note(
                                "Inbound endpoint %s has the URL %s"
                                        .formatted(
                                                name,
                                                endpoint.path("url")
                                                        .asString()
                                                        .replaceFirst(
                                                                "(\\?access_token=).*",
                                                                "$1SECRET")));
                    }
                    if (before == null && !entry.has("secret")) {
                        planning.note(
                                endpoint.has("secret")
                                        ? "Its generated secret is not shown. Set secret in the file, or run `taffrail inbound rotate %s %s`."
                                                .formatted(topic, name)
                                        : "It rejects requests until you set its secret in the file.");
                    }
                });
    }

    /** Naming a sender's default, as an export does, is no change. */
    private static boolean hasAlready(JsonNode endpoint, Difference difference) {
        JsonNode value = endpoint.path(difference.name());
        return value.isArray()
                ? value.valueStream()
                        .map(JsonNode::asString)
                        .collect(Collectors.joining(","))
                        .equalsIgnoreCase(difference.after())
                : value.isValueNode() && value.asString().equals(difference.after());
    }

    /** By path. */
    private static Map<String, JsonNode> read(Api api) throws InterruptedException {
        Map<String, JsonNode> all = new TreeMap<>();
        api.list("/topics/*/inbound", "endpoints")
                .forEach(each ->
                        all.put(
                                Api.path(
                                        PATH,
                                        each.path("topic").asString(),
                                        each.path("name").asString()),
                                each));
        return all;
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        return read(exporting.api()).values().stream()
                .filter(each ->
                        exporting.includes(
                                Section.INBOUND,
                                each.path("topic").asString(),
                                each.path("name").asString()))
                .map(InboundEndpoints::entry)
                .toList();
    }

    private static Map<String, @Nullable Object> entry(JsonNode endpoint) {
        String topic = endpoint.path("topic").asString();
        String name = endpoint.path("name").asString();
        String sender = endpoint.path("sender").asString();
        Map<String, @Nullable Object> entry =
                Output.object("topic", topic, "name", name, "sender", sender);
        if (endpoint.path("secret_count").asInt() > 0) {
            entry.put("secret", new Exporting.Secret("inbound " + topic + " " + name + " secret"));
        }
        for (Field field : Section.INBOUND.fields()) {
            boolean isOwn =
                    sender.equals("hmac")
                            || sender.equals("url")
                            || OF_EVERY_SENDER.contains(field.name());
            if (field.type() == Field.Type.OPTION && isOwn && endpoint.hasNonNull(field.name())) {
                entry.put(field.name(), endpoint.path(field.name()).asString());
            }
        }
        // Shopify has some by default.
        if (!endpoint.path("keep_headers").isEmpty() || sender.equals("shopify")) {
            entry.put(
                    "keep_headers",
                    endpoint.path("keep_headers").valueStream().map(JsonNode::asString).toList());
        }
        if (endpoint.path("paused").asBoolean()) {
            entry.put("paused", true);
        }
        if (endpoint.path("rate_max").asInt() != RATE_MAX) {
            entry.put("rate_max", endpoint.path("rate_max").asInt());
        }
        return entry;
    }
}

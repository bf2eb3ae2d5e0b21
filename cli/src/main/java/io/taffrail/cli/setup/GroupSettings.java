package io.taffrail.cli.setup;

import io.taffrail.cli.command.Futures;
import io.taffrail.cli.setup.Change.Difference;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The settings of the share group behind a queue or webhook. */
final class GroupSettings {

    static final String START = "share.auto.offset.reset";

    private static final String FILTER = "share.filter";
    private static final String RATE_LIMIT = "share.rate.limit";
    private static final String DEAD_LETTERS = "errors.deadletterqueue.topic.name";
    private static final String COPIES = "errors.deadletterqueue.copy.record.enable";
    private static final String ATTEMPTS = "share.delivery.count.limit";

    /** All but share.paused, which an operator or a receiver has chosen. */
    static final Set<String> PRUNABLE =
            Set.of(
                    START,
                    FILTER,
                    RATE_LIMIT,
                    DEAD_LETTERS,
                    COPIES,
                    ATTEMPTS,
                    "share.record.lock.duration.ms",
                    "share.partition.max.record.locks",
                    "share.session.timeout.ms",
                    "share.heartbeat.interval.ms",
                    "share.isolation.level",
                    "share.renew.acknowledge.enable",
                    "share.retry.backoff.ms",
                    "share.retry.backoff.max.ms",
                    "share.retry.extended.enable",
                    "share.delivery.delay.ms",
                    "share.ordering",
                    "share.key.backlog.enable",
                    "share.partition.max.waiting.records");

    /** What the gateway stores with a new queue. An export omits it. */
    static final Map<String, String> OF_QUEUE =
            Map.of(
                    "share.isolation.level",
                    "read_committed",
                    "share.retry.backoff.ms",
                    "1000",
                    DEAD_LETTERS,
                    "dlq.queues");

    /** As above. Naming that limit of attempts would also end the extended retries. */
    static final Map<String, String> OF_WEBHOOK =
            Map.of(
                    "share.isolation.level",
                    "read_committed",
                    "share.retry.backoff.ms",
                    "5000",
                    "share.retry.backoff.max.ms",
                    "3600000",
                    "share.ordering",
                    "key",
                    ATTEMPTS,
                    "10",
                    DEAD_LETTERS,
                    "dlq.webhooks");

    /** What a webhook with targets has in addition, and null does not restore. */
    static final Map<String, String> OF_TARGETS =
            Map.of(
                    "share.ordering",
                    "key",
                    "share.key.backlog.enable",
                    "true",
                    "share.partition.max.waiting.records",
                    "50000");

    /** The setting that the gateway derives from each of these fields and settings. */
    private static final Map<String, String> IMPLIED =
            Map.of(
                    "filter",
                    FILTER,
                    "rate_limit",
                    RATE_LIMIT,
                    DEAD_LETTERS,
                    COPIES,
                    ATTEMPTS,
                    "share.retry.extended.enable");

    private GroupSettings() {}

    /** The entry as a request, without the fields of its path. */
    static ObjectNode body(Entry entry, String... omitted) {
        ObjectNode body = entry.body(omitted);
        ObjectNode configs = body.putObject("configs");
        entry.plainSettings("configs").forEach(configs::put);
        return body;
    }

    /**
     * Adds the defaults of the settings that no entry of the group names.
     *
     * @param defaults those that must be sent as values
     * @return the added names
     */
    static Set<String> prune(
            ObjectNode body, Collection<Entry> entries, Map<String, String> defaults) {
        Set<String> pruned = new TreeSet<>(PRUNABLE);
        for (Entry entry : entries) {
            pruned.removeAll(entry.settings("configs").keySet());
            entry.lines().keySet().forEach(name -> pruned.remove(IMPLIED.getOrDefault(name, name)));
        }
        pruned.forEach(name -> body.withObjectProperty("configs").put(name, defaults.get(name)));
        return pruned;
    }

    /** The changed values in a dry run. Storing a pruned setting's default changes nothing. */
    static List<Difference> differences(JsonNode plan, Set<String> pruned) {
        return plan.path("targets")
                .valueStream()
                .filter(each -> each.has("name"))
                .map(each ->
                        new Difference(
                                each.path("name").asString(),
                                text(each.path("before")),
                                text(each.path("after"))))
                .filter(each ->
                        !Objects.equals(each.before(), each.after())
                                && (each.before() != null || !pruned.contains(each.name())))
                .toList();
    }

    /** Omits what a new queue or webhook gets anyway. */
    static List<Difference> withoutDefaults(
            List<Difference> differences, Map<String, String> defaults) {
        return differences.stream()
                .filter(each ->
                        !defaults.containsKey(each.name())
                                || !Objects.equals(defaults.get(each.name()), each.after()))
                .toList();
    }

    private static @Nullable String text(JsonNode value) {
        if (value.isNull() || value.isMissingNode()) {
            return null;
        }
        String text = value.isString() ? value.asString() : value.toString();
        return text.matches("(?i)true|false") ? Boolean.valueOf(text).toString() : text;
    }

    /** The settings that each group has itself, which the HTTP API does not tell from defaults. */
    static Map<String, Map<String, String>> read(Exporting exporting, List<JsonNode> listed) {
        Map<String, Map<String, String>> all = new HashMap<>();
        List<ConfigResource> groups =
                listed.stream()
                        .map(each ->
                                new ConfigResource(
                                        ConfigResource.Type.GROUP, each.path("group").asString()))
                        .distinct()
                        .toList();
        Futures.get(exporting.admin().describeConfigs(groups).all())
                .forEach((group, config) ->
                        all.put(
                                group.name(),
                                TopicDefinitions.own(
                                        config, ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG)));
        return all;
    }

    /**
     * Adds the fields that queues and webhooks share.
     *
     * @param queue as the gateway lists it
     */
    static void export(
            Map<String, @Nullable Object> entry,
            JsonNode queue,
            Map<String, Map<String, String>> settings,
            Map<String, String> defaults) {
        String group = queue.path("group").asString("");
        if (!queue.path("filter").isArray()) {
            throw new Rejection(
                    "A queue or webhook of topic %s is unavailable, or has an invalid filter. Check it with `describe`."
                            .formatted(entry.get("topic")));
        }
        var own = new TreeMap<>(settings.getOrDefault(group, Map.of()));
        own.keySet()
                .removeIf(name ->
                        !name.startsWith("share.")
                                && !name.equals(DEAD_LETTERS)
                                && !name.equals(COPIES));
        own.entrySet().removeAll(defaults.entrySet());
        own.remove(FILTER);
        own.remove("share.paused", "false");
        if (own.containsKey(DEAD_LETTERS)) {
            // Without it, the gateway would enable copies.
            own.putIfAbsent(COPIES, "false");
        }
        if (!queue.path("filter").isEmpty()) {
            entry.put(
                    "filter", queue.path("filter").valueStream().map(JsonNode::asString).toList());
        }
        if (own.remove(RATE_LIMIT) != null && queue.hasNonNull("rate_limit")) {
            entry.put("rate_limit", queue.path("rate_limit").numberValue());
        }
        if (queue.path("keep_unread").asBoolean()) {
            entry.put("keep_unread", true);
        }
        if (!own.isEmpty()) {
            entry.put("configs", own);
        }
    }
}

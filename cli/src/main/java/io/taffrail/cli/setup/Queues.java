package io.taffrail.cli.setup;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Shell;
import io.taffrail.cli.setup.Change.Difference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Queues. None is deleted, because that would delete its position. */
final class Queues implements Kind {

    private static final String PATH = "/topics/%s/queues/%s";

    @Override
    public void plan(Planning planning) throws InterruptedException {
        List<JsonNode> existing = planning.pruned().isEmpty() ? List.of() : read(planning.api());
        planning.forEach(Section.QUEUES, entry -> plan(planning, entry, existing));
        for (JsonNode queue : existing) {
            if (planning.pruned().match(topic(queue))
                    && !planning.names(Section.QUEUES, topic(queue), group(queue))) {
                planning.note(
                        "Queue %2$s on topic %1$s is not in the file, and is kept with its position. To delete it, run `taffrail queue delete %1$s %3$s`."
                                .formatted(topic(queue), group(queue), Shell.quote(group(queue))));
            }
        }
    }

    private static void plan(Planning planning, Entry entry, List<JsonNode> existing)
            throws InterruptedException {
        Api api = planning.api();
        String topic = entry.text("topic");
        String group = entry.text("group");
        if (group.startsWith(Webhooks.GROUP_PREFIX)) {
            throw new Rejection(
                    "Group %s belongs to a webhook. Define it under webhooks.".formatted(group));
        }
        List<Entry> ofGroup =
                planning.entries(Section.QUEUES).stream()
                        .filter(each -> each.text("group").equals(group))
                        .toList();
        ofGroup.stream()
                .filter(each -> each.line() < entry.line())
                .forEach(earlier -> requireAgreement(entry, earlier));
        ObjectNode body = GroupSettings.body(entry, "topic", "group");
        // The settings also apply to the group's other topics, which can belong to another file.
        boolean isPruned =
                Stream.concat(
                                existing.stream()
                                        .filter(each -> group(each).equals(group))
                                        .map(Queues::topic),
                                ofGroup.stream().map(each -> each.text("topic")))
                        .allMatch(planning.pruned()::match);
        Set<String> pruned = isPruned ? GroupSettings.prune(body, ofGroup, Map.of()) : Set.of();
        String path = Api.path(PATH, topic, group);
        JsonNode plan = api.dryRun("PUT", planning.onTopic(topic, path), body);
        boolean isNew = !plan.at("/targets/0/exists").asBoolean();
        List<Difference> differences = GroupSettings.differences(plan, pruned);
        planning.add(
                entry.line(),
                Change.of(
                        isNew,
                        Section.QUEUES,
                        group + " on topic " + topic,
                        isNew
                                ? GroupSettings.withoutDefaults(differences, GroupSettings.OF_QUEUE)
                                : differences,
                        Api.effects(plan)),
                plan.at("/targets/0").toString(),
                group,
                () -> api.send("PUT", path, body));
    }

    /** Otherwise each run would undo one entry with the other. */
    private static void requireAgreement(Entry entry, Entry earlier) {
        Map<String, @Nullable String> theirs = shared(earlier);
        shared(entry)
                .forEach((name, value) -> {
                    if (theirs.containsKey(name) && !Objects.equals(theirs.get(name), value)) {
                        throw new Rejection(
                                "%s has another value on line %d, but applies to all topics of group %s. Use the same value, or another group."
                                        .formatted(
                                                name, earlier.lineOf(name), entry.text("group")));
                    }
                });
    }

    private static Map<String, @Nullable String> shared(Entry entry) {
        Map<String, @Nullable String> values = entry.plainSettings("configs");
        entry.body("topic", "group", "keep_unread", "configs")
                .forEachEntry((name, value) -> values.put(name, value.toString()));
        return values;
    }

    private static List<JsonNode> read(Api api) throws InterruptedException {
        return api.list("/topics/*/queues", "queues").stream()
                .filter(each -> !group(each).startsWith(Webhooks.GROUP_PREFIX))
                .sorted(Comparator.comparing(Queues::topic).thenComparing(Queues::group))
                .toList();
    }

    private static String topic(JsonNode queue) {
        return queue.path("topic").asString();
    }

    private static String group(JsonNode queue) {
        return queue.path("group").asString();
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        List<JsonNode> queues =
                read(exporting.api()).stream()
                        .filter(each ->
                                exporting.includes(Section.QUEUES, topic(each), group(each)))
                        .toList();
        Map<String, Map<String, String>> settings = GroupSettings.read(exporting, queues);
        List<Map<String, @Nullable Object>> entries = new ArrayList<>();
        for (JsonNode queue : queues) {
            Map<String, @Nullable Object> entry =
                    Output.object("topic", topic(queue), "group", group(queue));
            GroupSettings.export(entry, queue, settings, GroupSettings.OF_QUEUE);
            entries.add(entry);
        }
        return entries;
    }
}

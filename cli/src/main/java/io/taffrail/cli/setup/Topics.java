package io.taffrail.cli.setup;

import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Shell;
import io.taffrail.cli.setup.Change.Difference;
import io.taffrail.cli.setup.TopicDefinitions.Definition;
import io.taffrail.plan.Effect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Applies all topics as one import, which replaces the settings of each with the merged ones. */
final class Topics implements Kind {

    private static final Pattern LINE = Pattern.compile("(?<=\\bline )\\d+");
    private static final Pattern LOCATED = Pattern.compile("line (\\d+): (.*)");
    private static final Effect LOSS =
            new Effect("This change can delete existing records. They cannot be recovered.", true);

    /** The gateway creates these with a queue or webhook. */
    private static final Set<String> SHARED_DEAD_LETTERS = Set.of("dlq.queues", "dlq.webhooks");

    /** The registry's topic, which is not internal because Confluent's is not. */
    private static final String REGISTRY = "_schemas";

    /** The request has one field on each line, so that the gateway's errors lead to the file's. */
    private final List<String> request = new ArrayList<>();

    private final List<Integer> fileLines = new ArrayList<>();

    @Override
    public void plan(Planning planning) throws InterruptedException {
        Map<String, Map<String, String>> existing = new TreeMap<>();
        for (JsonNode topic : planning.api().list(TopicDefinitions.PATH, "topics")) {
            Map<String, String> own = new HashMap<>();
            topic.path("settings").forEachEntry((name, value) -> own.put(name, value.asString()));
            existing.put(topic.path("name").asString(), own);
        }
        Set<String> withInbound =
                planning.entries(Section.INBOUND).stream()
                        .map(each -> each.text("topic"))
                        .collect(Collectors.toSet());
        write(0, "{\"topics\":[");
        planning.forEach(
                Section.TOPICS,
                entry -> {
                    String name = entry.text("name");
                    Map<String, String> own = existing.remove(name);
                    if (own == null) {
                        planning.addNewTopic(name);
                        own = Map.of();
                    }
                    write(
                            entry,
                            settings(
                                    planning,
                                    entry,
                                    planning.pruned().match(name)
                                            ? TopicSettings.afterPrune(
                                                    own, withInbound.contains(name))
                                            : own));
                });
        write(0, "]}");
        existing.keySet().stream()
                .filter(name ->
                        planning.pruned().match(name)
                                && !SHARED_DEAD_LETTERS.contains(name)
                                && !name.equals(REGISTRY))
                .forEach(name ->
                        planning.note(
                                "Topic %1$s is not in the file, and is kept. To delete it, run `taffrail topic delete %1$s`."
                                        .formatted(name)));
        if (!planning.entries(Section.TOPICS).isEmpty()) {
            addStep(planning, String.join("\n", request).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static Map<String, String> settings(
            Planning planning, Entry entry, Map<String, String> own) {
        String topic = entry.text("name");
        Map<String, @Nullable String> named = entry.plainSettings("settings");
        List<String> listed = TopicSettings.groups(named.get(TopicSettings.GROUPS));
        Map<String, Boolean> readers = keepUnread(planning, topic);
        if (listed.stream().anyMatch(group -> !readers.getOrDefault(group, true))) {
            throw new Rejection(
                    "retention.groups names a queue or webhook that has keep_unread: false. Remove one of them.");
        }
        for (String group : TopicSettings.groups(own.get(TopicSettings.GROUPS))) {
            if (named.containsKey(TopicSettings.GROUPS)
                    && !listed.contains(group)
                    && !readers.containsKey(group)) {
                planning.note(
                        "Topic %1$s also keeps records for %2$s. To end that, run `taffrail topic alter %1$s --stop-keeping-for %3$s`."
                                .formatted(topic, group, Shell.quote(group)));
            }
        }
        return TopicSettings.after(
                own,
                named,
                readers.entrySet().stream()
                        .filter(Map.Entry::getValue)
                        .map(Map.Entry::getKey)
                        .toList());
    }

    /** By group, for the topic's queues and webhooks that have the field. */
    private static Map<String, Boolean> keepUnread(Planning planning, String topic) {
        Map<String, Boolean> readers = new TreeMap<>();
        for (Section section : List.of(Section.QUEUES, Section.WEBHOOKS)) {
            for (Entry each : planning.entries(section)) {
                if (each.has("keep_unread") && each.text("topic").equals(topic)) {
                    readers.put(
                            section == Section.QUEUES
                                    ? each.text("group")
                                    : Webhooks.group(topic, each.text("name")),
                            each.fields().path("keep_unread").asBoolean());
                }
            }
        }
        return readers;
    }

    private void write(Entry entry, Map<String, String> settings) {
        write(entry.line(), request.size() == 1 ? "{" : ",{");
        entry.body("settings")
                .forEachEntry(
                        (name, value) -> write(entry.lineOf(name), json(name) + ":" + value + ","));
        write(entry.lineOf("settings"), "\"settings\":{");
        String separator = "";
        for (Map.Entry<String, String> each : settings.entrySet()) {
            write(
                    entry.lineOf(each.getKey()),
                    separator + json(each.getKey()) + ":" + json(each.getValue()));
            separator = ",";
        }
        write(entry.line(), "}}");
    }

    private void write(int fileLine, String text) {
        request.add(text);
        fileLines.add(fileLine);
    }

    private static String json(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }

    private String withFileLines(String message) {
        return LINE.matcher(message)
                .replaceAll(line ->
                        fileLines
                                .get(
                                        Math.clamp(
                                                Long.parseLong(line.group()) - 1,
                                                0,
                                                fileLines.size() - 1))
                                .toString());
    }

    private void addStep(Planning planning, byte[] body) throws InterruptedException {
        JsonNode plan;
        try {
            plan = planning.api().dryRun("PUT", TopicDefinitions.PATH, body);
        } catch (Rejection e) {
            withFileLines(e.reason()).lines().forEach(each -> addProblem(planning, each));
            return;
        }
        planning.addUnchanged(plan.path("unchanged_count").asInt());
        List<Change> changes = TopicImport.of(plan).stream().map(Topics::change).toList();
        String planId = plan.path("plan_id").asString();
        if (!changes.isEmpty()) {
            planning.add(
                    new Step(
                            0,
                            changes,
                            planId,
                            () -> {
                                try {
                                    planning.api()
                                            .send(
                                                    "PUT",
                                                    TopicDefinitions.PATH + "?plan_id=" + planId,
                                                    body);
                                } catch (Rejection e) {
                                    throw new Rejection(withFileLines(e.reason()));
                                }
                            }));
        }
    }

    private static void addProblem(Planning planning, String message) {
        Matcher located = LOCATED.matcher(message);
        if (located.matches()) {
            planning.problem(Integer.parseInt(located.group(1)), located.group(2));
            return;
        }
        // A missing permission has no line.
        planning.problem(
                planning.entries(Section.TOPICS).stream()
                        .filter(each -> message.contains("topic " + each.text("name") + ":"))
                        .mapToInt(Entry::line)
                        .findFirst()
                        .orElse(0),
                message);
    }

    private static Change change(TopicImport topic) {
        List<Difference> differences =
                topic.changes()
                        .valueStream()
                        .map(each ->
                                new Difference(
                                        each.path("name").asString(),
                                        each.path("before").stringValue(null),
                                        each.path("after").stringValue(null)))
                        .filter(each -> !Objects.equals(each.before(), each.after()))
                        .toList();
        List<Effect> effects = new ArrayList<>();
        if (topic.warning() instanceof String warning) {
            effects.add(Effect.note(warning));
        }
        boolean endsTiering =
                differences.stream()
                        .anyMatch(each ->
                                each.name().equals("remote.storage.enable")
                                        && "true".equals(each.before()));
        if (topic.mayDeleteRecords() || endsTiering) {
            effects.add(LOSS);
        }
        return Change.of(topic.isNew(), Section.TOPICS, topic.name(), differences, effects);
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        int usualReplicas = defaultReplicas(exporting.api());
        List<Map<String, @Nullable Object>> entries = new ArrayList<>();
        for (Definition topic :
                TopicDefinitions.read(
                        exporting.admin(),
                        exporting.topics().stream()
                                .filter(name ->
                                        exporting.selected().match(name) && !name.equals(REGISTRY))
                                .toList())) {
            var settings = new TreeMap<>(topic.settings());
            settings.keySet().removeIf(TopicSettings::isState);
            if (SHARED_DEAD_LETTERS.contains(topic.name())
                    && topic.partitions() == 1
                    && settings.equals(Map.of("errors.deadletterqueue.group.enable", "true"))) {
                continue;
            }
            Map<String, @Nullable Object> entry =
                    Output.object("name", topic.name(), "partitions", topic.partitions());
            // A laptop's single replica must not reach production.
            if (topic.replicas() != usualReplicas) {
                entry.put("replicas", topic.replicas());
            }
            if (!settings.isEmpty()) {
                entry.put("settings", settings);
            }
            entries.add(entry);
        }
        if (usualReplicas == 0 && !entries.isEmpty()) {
            exporting
                    .notes()
                    .accept(
                            "Each topic has replicas, because the user may not read the cluster's default. Remove them before you apply the file to a larger cluster.");
        }
        return entries;
    }

    /** 0 if the user may not read it. */
    private static int defaultReplicas(Api api) throws InterruptedException {
        try {
            String broker = api.get("brokers").at("/data/0/broker_id").asString("");
            return api.get("brokers/" + broker + "/configs/default.replication.factor")
                    .path("value")
                    .asInt(0);
        } catch (Rejection e) {
            if (e.status() != Rejection.FORBIDDEN) {
                throw e;
            }
            return 0;
        }
    }
}

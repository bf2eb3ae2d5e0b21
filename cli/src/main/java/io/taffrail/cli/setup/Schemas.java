package io.taffrail.cli.setup;

import io.taffrail.cli.command.Output;
import io.taffrail.plan.Effect;
import io.taffrail.schema.Compatibility;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Subjects and their versions. A prune deletes whole subjects, and only softly. */
final class Schemas implements Kind {

    private static final String COMPATIBILITY = "compatibility";
    private static final Effect DELETION =
            Effect.note(
                    "Stored records can still be decoded, but new ones are written without it.");

    @Override
    public void plan(Planning planning) throws InterruptedException {
        planning.forEach(Section.SCHEMAS, new SchemaPlanning(planning)::plan);
        if (!planning.pruned().isEmpty()) {
            prune(planning);
        }
    }

    private static void prune(Planning planning) throws InterruptedException {
        Api api = planning.api();
        var registry = new RegistryView(api);
        Map<String, List<JsonNode>> remaining = registry.subjects();
        Set<String> needed = new HashSet<>();
        for (Entry entry : planning.entries(Section.SCHEMAS)) {
            needed.add(entry.text("subject"));
            entry.fields()
                    .path("references")
                    .forEach(each -> needed.add(RegistryView.target(entry.text("subject"), each)));
        }
        // A topic that is kept although the file does not name it also keeps its schemas.
        List<String> topics = api.get("/topics").valueStream().map(JsonNode::asString).toList();
        Set<String> keptTopics =
                topics.stream()
                        .filter(topic -> !planning.names(Section.TOPICS, topic))
                        .collect(Collectors.toSet());
        remaining.keySet().stream()
                .filter(subject -> keptTopics.contains(topicOf(subject)))
                .forEach(needed::add);
        List<String> candidates =
                remaining.keySet().stream()
                        .filter(each -> planning.pruned().match(each) && !needed.contains(each))
                        .toList();
        if (!candidates.isEmpty()) {
            needed.addAll(withAliases(registry, candidates, topics));
        }
        // Each round deletes those that no remaining schema refers to.
        for (boolean isFirst = true; ; isFirst = false) {
            Set<String> referenced = referenced(remaining);
            List<String> deleted =
                    remaining.keySet().stream()
                            .filter(each ->
                                    planning.pruned().match(each)
                                            && !needed.contains(each)
                                            && !referenced.contains(each))
                            .toList();
            if (deleted.isEmpty()) {
                return;
            }
            for (String subject : deleted) {
                String path = Api.path("/subjects/%s", subject);
                if (isFirst) {
                    api.dryRun("DELETE", path, null);
                }
                planning.add(
                        0,
                        Change.deletion(Section.SCHEMAS, subject, List.of(DELETION)),
                        String.valueOf(remaining.remove(subject)),
                        () -> api.find("DELETE", path, null));
            }
        }
    }

    /**
     * The aliases among these subjects and those of the topics, and what they stand for. A deletion
     * follows an alias, and the registry cannot list them.
     */
    private static Set<String> withAliases(
            RegistryView registry, List<String> candidates, List<String> topics)
            throws InterruptedException {
        Set<String> subjects = new HashSet<>(candidates);
        topics.forEach(topic -> subjects.addAll(List.of(topic + "-key", topic + "-value")));
        Set<String> found = new HashSet<>();
        for (String subject : subjects) {
            if (registry.aliasOf(subject) instanceof String target) {
                found.addAll(List.of(subject, target));
            }
        }
        return found;
    }

    /** Of TOPIC-key, TOPIC-value or TOPIC-RECORD, in any context; otherwise empty. */
    private static String topicOf(String subject) {
        return subject.replaceFirst("^:\\.[^:]*:", "").replaceFirst("-?[^-]*$", "");
    }

    private static Set<String> referenced(Map<String, List<JsonNode>> subjects) {
        return subjects.values().stream()
                .flatMap(List::stream)
                .flatMap(version ->
                        version.path("references")
                                .valueStream()
                                .map(each ->
                                        RegistryView.target(
                                                version.path("subject").asString(), each)))
                .collect(Collectors.toSet());
    }

    @Override
    public List<Map<String, @Nullable Object>> export(Exporting exporting)
            throws InterruptedException {
        var registry = new RegistryView(exporting.api());
        Map<String, List<JsonNode>> subjects = registry.subjects();
        subjects.keySet().removeIf(subject -> !exporting.selected().match(subject));
        List<Map<String, @Nullable Object>> entries = new ArrayList<>();
        for (Map.Entry<String, List<JsonNode>> each : subjects.entrySet()) {
            String subject = each.getKey();
            JsonNode config = registry.config(subject);
            if (RegistryView.hasOtherSettings(config)) {
                exporting
                        .notes()
                        .accept(
                                "Of the settings of subject %s, only compatibility is exported: %s"
                                        .formatted(subject, config.propertyNames()));
            }
            String own = RegistryView.ownLevel(config);
            boolean isCompatible =
                    isCompatible(
                            registry,
                            subject,
                            each.getValue(),
                            Compatibility.valueOf(Objects.requireNonNullElse(own, "BACKWARD")));
            Map<String, @Nullable Object> first = Output.object("subject", subject);
            if (own != null || !isCompatible) {
                first.put(COMPATIBILITY, isCompatible ? own : "NONE");
            }
            for (JsonNode version : each.getValue()) {
                Map<String, @Nullable Object> entry =
                        version.equals(each.getValue().getFirst())
                                ? first
                                : Output.object("subject", subject);
                addFields(entry, version, subjects);
                entries.add(entry);
            }
            if (!isCompatible) {
                entries.add(Output.object("subject", subject, COMPATIBILITY, own));
            }
        }
        return entries;
    }

    /** The versions may have been registered under another level. */
    private static boolean isCompatible(
            RegistryView registry, String subject, List<JsonNode> versions, Compatibility level)
            throws InterruptedException {
        List<SchemaVersion> earlier = new ArrayList<>();
        for (JsonNode each : versions.size() > 1 ? versions : List.<JsonNode>of()) {
            SchemaVersion version = registry.version(subject, each.path("version").asInt());
            if (!version.incompatibilities(earlier, level).isEmpty()) {
                return false;
            }
            earlier.add(version);
        }
        return true;
    }

    private static void addFields(
            Map<String, @Nullable Object> entry,
            JsonNode version,
            Map<String, List<JsonNode>> exported) {
        entry.put("schemaType", version.path("schemaType").asString("AVRO"));
        entry.put("schema", version.path("schema").asString());
        List<Map<String, @Nullable Object>> references = new ArrayList<>();
        for (JsonNode each : version.path("references")) {
            int number = each.path("version").asInt();
            List<JsonNode> inFile =
                    exported.get(RegistryView.target(version.path("subject").asString(), each));
            references.add(
                    Output.object(
                            "name", each.path("name").asString(),
                            "subject", each.path("subject").asString(),
                            "version",
                                    inFile == null
                                            ? number
                                            : inFile.stream()
                                                    .filter(other ->
                                                            other.path("version").asInt() <= number)
                                                    .count()));
        }
        if (!references.isEmpty()) {
            entry.put("references", references);
        }
        for (String field : List.of("metadata", "ruleSet")) {
            if (version.hasNonNull(field)) {
                entry.put(field, version.path(field).toString());
            }
        }
    }
}

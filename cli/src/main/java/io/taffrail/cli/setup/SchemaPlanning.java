package io.taffrail.cli.setup;

import io.taffrail.cli.registry.SchemaTypeDetector;
import io.taffrail.cli.setup.Change.Difference;
import io.taffrail.schema.Compatibility;
import io.taffrail.schema.SchemaType;
import io.taffrail.text.TextException;
import io.taffrail.text.TextFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Plans the file's schemas, each after its subject's earlier ones and after its references. */
final class SchemaPlanning {

    private static final String COMPATIBILITY = "compatibility";

    /** A subject as the steps so far leave it. */
    private static final class Subject {
        final String name;
        final JsonNode config;
        final List<Integer> registered;
        final List<SchemaVersion> added = new ArrayList<>();
        @Nullable String level;

        Subject(String name, JsonNode config, List<Integer> registered) {
            this.name = name;
            this.config = config;
            this.registered = registered;
            this.level = RegistryView.ownLevel(config);
        }
    }

    private final Planning planning;
    private final Api api;
    private final RegistryView registry;
    private final Map<String, Subject> subjects = new HashMap<>();

    /** Null while an entry is being planned, and after it has failed. */
    private final IdentityHashMap<Entry, @Nullable SchemaVersion> planned = new IdentityHashMap<>();

    SchemaPlanning(Planning planning) {
        this.planning = planning;
        this.api = planning.api();
        this.registry = new RegistryView(api);
    }

    void plan(Entry entry) throws InterruptedException {
        List<Entry> entries = entriesOf(entry.text("subject"));
        if (hasSchema(entry)) {
            var _ = version(entry);
        } else if (!entry.has(COMPATIBILITY) || entry.fields().size() > 2) {
            throw new Rejection(
                    "This entry has no schema. Add schema or file, or use only subject and compatibility.");
        }
        if (entries.getLast().equals(entry)) {
            Subject subject = subject(entry.text("subject"));
            boolean isStated = entries.stream().anyMatch(each -> each.has(COMPATIBILITY));
            boolean isPruned =
                    planning.pruned().match(subject.name)
                            && !RegistryView.hasOtherSettings(subject.config);
            setLevel(entry, subject, isStated || !isPruned ? levelAt(entry, subject) : null);
        }
    }

    private List<Entry> entriesOf(String subject) {
        return planning.entries(Section.SCHEMAS).stream()
                .filter(each -> each.text("subject").equals(subject))
                .toList();
    }

    private static boolean hasSchema(Entry entry) {
        return entry.has("schema") || entry.has("file");
    }

    private Subject subject(String name) throws InterruptedException {
        Subject subject = subjects.get(name);
        if (subject == null) {
            subject = new Subject(name, registry.config(name), registry.numbers(name));
            subjects.put(name, subject);
        }
        return subject;
    }

    /** Null if it has an error, which is reported on its own line. */
    private @Nullable SchemaVersion version(Entry entry) throws InterruptedException {
        if (!planned.containsKey(entry)) {
            planned.put(entry, null);
            try {
                planned.put(entry, planVersion(entry));
            } catch (Rejection e) {
                planning.problem(entry.lineOfMessage(e.reason()), e.reason());
            }
        }
        return planned.get(entry);
    }

    private SchemaVersion planVersion(Entry entry) throws InterruptedException {
        Subject subject = subject(entry.text("subject"));
        List<Entry> versions =
                entriesOf(subject.name).stream().filter(SchemaPlanning::hasSchema).toList();
        for (Entry earlier : versions.subList(0, versions.indexOf(entry))) {
            var _ = version(earlier);
        }
        String text = text(entry);
        SchemaType type =
                entry.has("schemaType")
                        ? SchemaType.valueOf(entry.text("schemaType"))
                        : SchemaTypeDetector.of(entry.text("file"), text);
        var version = new SchemaVersion(type, text, references(entry));
        Map<String, Object> request = body(entry, version);
        Optional<JsonNode> found =
                version.hasRegisteredReferences()
                        ? api.find("POST", Api.path("/subjects/%s", subject.name), request)
                        : Optional.empty();
        if (found.isEmpty()) {
            register(entry, subject, version);
            return version;
        }
        version.setNumber(found.get().path("version").asInt());
        planning.addUnchanged(1);
        if (versions.getLast().equals(entry)
                && subject.registered.stream().anyMatch(number -> number > version.number())) {
            planning.note(
                    "The file's last schema of %s is its version %d, but producers use the later version %d."
                            .formatted(
                                    subject.name, version.number(), subject.registered.getLast()));
        }
        return version;
    }

    private String text(Entry entry) {
        if (entry.has("schema") == entry.has("file")) {
            throw new Rejection("This entry has both schema and file. Remove one of them.");
        }
        try {
            return entry.has("schema")
                    ? entry.text("schema")
                    : TextFile.read(
                            planning.directory().resolve(entry.text("file")),
                            "Its path is relative to this file.");
        } catch (TextException e) {
            throw new Rejection(String.valueOf(e.getMessage()));
        }
    }

    /** Version numbers differ between clusters, so those of the file count its own entries. */
    private List<SchemaVersion.Reference> references(Entry entry) throws InterruptedException {
        List<SchemaVersion.Reference> references = new ArrayList<>();
        for (JsonNode each : entry.fields().path("references")) {
            String subject = RegistryView.target(entry.text("subject"), each);
            List<Entry> inFile =
                    entriesOf(subject).stream().filter(SchemaPlanning::hasSchema).toList();
            SchemaVersion target;
            if (inFile.isEmpty()) {
                List<Integer> numbers = registry.numbers(subject);
                if (numbers.isEmpty()) {
                    throw new Rejection(
                            "The subject %s in references does not exist. Add it to the file."
                                    .formatted(subject));
                }
                target = registry.version(subject, each.path("version").asInt(numbers.getLast()));
            } else {
                int number = each.path("version").asInt(inFile.size());
                if (number > inFile.size()) {
                    throw new Rejection(
                            "The references name version %d of %s, but this file has only %d. Count its entries here, or omit the version."
                                    .formatted(number, subject, inFile.size()));
                }
                target = version(inFile.get(number - 1));
            }
            if (target == null) {
                throw new Rejection(
                        "The subject %s in references has an error, or refers back to this one. Fix it first."
                                .formatted(subject));
            }
            references.add(
                    new SchemaVersion.Reference(
                            each.path("name").asString(), each.path("subject").asString(), target));
        }
        return references;
    }

    private static Map<String, Object> body(Entry entry, SchemaVersion version) {
        Map<String, Object> body = version.body();
        for (String field : List.of("metadata", "ruleSet")) {
            try {
                if (entry.has(field)) {
                    body.put(
                            field,
                            JsonMapper.shared().readValue(entry.text(field), ObjectNode.class));
                }
            } catch (JacksonException e) {
                throw new Rejection(
                        "%s is not a JSON object. Write it as quoted JSON text.".formatted(field));
            }
        }
        return body;
    }

    private void register(Entry entry, Subject subject, SchemaVersion version)
            throws InterruptedException {
        requireWritable(subject);
        setLevel(entry, subject, levelAt(entry, subject));
        Compatibility level =
                subject.level == null
                        ? registry.inheritedLevel(subject.name)
                        : Compatibility.valueOf(subject.level);
        List<SchemaVersion> earlier = new ArrayList<>();
        for (int number : subject.registered) {
            if (level.isTransitive() || number == subject.registered.getLast()) {
                earlier.add(registry.version(subject.name, number));
            }
        }
        earlier.addAll(subject.added);
        // Only the registry knows which versions such a subject compares.
        List<String> reasons =
                version.incompatibilities(
                        earlier,
                        subject.config.has("compatibilityGroup") ? Compatibility.NONE : level);
        if (!reasons.isEmpty()) {
            throw new Rejection(
                    "%s rejects this schema under its level %s: %s"
                            .formatted(subject.name, level, String.join("; ", reasons)));
        }
        subject.added.add(version);
        planning.add(
                entry.line(),
                Change.of(
                        true,
                        Section.SCHEMAS,
                        (earlier.isEmpty() ? "" : "version of ") + subject.name,
                        List.of(),
                        List.of()),
                subject.registered + "" + body(entry, version).get("schema") + entry.fields(),
                () ->
                        version.setNumber(
                                api.send(
                                                "POST",
                                                Api.path("/subjects/%s/versions", subject.name),
                                                body(entry, version))
                                        .path("version")
                                        .asInt()));
    }

    private void requireWritable(Subject subject) throws InterruptedException {
        String mode =
                api.get(Api.path("/mode/%s?defaultToGlobal=true", subject.name))
                        .path("mode")
                        .asString();
        if (!mode.equals("READWRITE")) {
            throw new Rejection(
                    "%s has the mode %s, which allows no new version. Set it to READWRITE."
                            .formatted(subject.name, mode));
        }
        // A registration has no dry run, but confirming the current level needs its permission.
        if (subject.name.matches(".*-(key|value)")) {
            JsonNode level =
                    api.get(Api.path("/config/%s?defaultToGlobal=true", subject.name))
                            .path(RegistryView.LEVEL);
            api.dryRun(
                    "PUT",
                    Api.path("/config/%s", subject.name),
                    Map.of(COMPATIBILITY, level.asString("BACKWARD")));
        }
    }

    /** The last level that the file states up to this entry, or else the current one. */
    private @Nullable String levelAt(Entry entry, Subject subject) {
        List<Entry> entries = entriesOf(subject.name);
        for (Entry each : entries.subList(0, entries.indexOf(entry) + 1).reversed()) {
            if (each.has(COMPATIBILITY)) {
                return each.fields().path(COMPATIBILITY).stringValue(null);
            }
        }
        return subject.level;
    }

    private void setLevel(Entry entry, Subject subject, @Nullable String level)
            throws InterruptedException {
        if (Objects.equals(subject.level, level)) {
            return;
        }
        if (level == null && RegistryView.hasOtherSettings(subject.config)) {
            throw new Rejection(
                    "Removing the compatibility of %s would also remove its other settings. Specify a level."
                            .formatted(subject.name));
        }
        String path = Api.path("/config/%s", subject.name);
        String method = level == null ? "DELETE" : "PUT";
        Map<String, String> body = level == null ? null : Map.of(COMPATIBILITY, level);
        // Earlier steps may create what this one changes.
        if (subject.added.isEmpty()
                && Objects.equals(subject.level, RegistryView.ownLevel(subject.config))) {
            api.dryRun(method, path, body);
        }
        planning.add(
                entry.lineOf(COMPATIBILITY),
                Change.of(
                        false,
                        Section.SCHEMAS,
                        subject.name,
                        List.of(new Difference(COMPATIBILITY, subject.level, level)),
                        List.of()),
                "",
                () -> api.send(method, path, body));
        subject.level = level;
    }
}

package io.taffrail.cli.setup;

import io.taffrail.schema.Compatibility;
import io.taffrail.schema.SchemaReference;
import io.taffrail.schema.SchemaType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads the schema registry, as it is before a run. */
final class RegistryView {

    static final String LEVEL = "compatibilityLevel";

    private final Api api;
    private final Map<String, SchemaVersion> known = new HashMap<>();

    RegistryView(Api api) {
        this.api = api;
    }

    /** The live versions of each subject in all contexts, the oldest first. */
    Map<String, List<JsonNode>> subjects() throws InterruptedException {
        Map<String, List<JsonNode>> subjects = new TreeMap<>();
        api.get(Api.path("/schemas?subjectPrefix=%s", ":*:"))
                .valueStream()
                .sorted(Comparator.comparingInt(each -> each.path("version").asInt()))
                .forEach(each ->
                        subjects.computeIfAbsent(
                                        each.path("subject").asString(), _ -> new ArrayList<>())
                                .add(each));
        return subjects;
    }

    /** The numbers of its live versions, the oldest first. */
    List<Integer> numbers(String subject) throws InterruptedException {
        return api.find("GET", Api.path("/subjects/%s/versions", subject), null).stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asInt)
                .sorted()
                .toList();
    }

    SchemaVersion version(String subject, int number) throws InterruptedException {
        String path = Api.path("/subjects/%s/versions/", subject) + number + "?deleted=true";
        SchemaVersion version = known.get(path);
        if (version == null) {
            JsonNode found = api.get(path);
            List<SchemaVersion.Reference> references = new ArrayList<>();
            for (JsonNode each : found.path("references")) {
                references.add(
                        new SchemaVersion.Reference(
                                each.path("name").asString(),
                                each.path("subject").asString(),
                                version(target(subject, each), each.path("version").asInt())));
            }
            version =
                    new SchemaVersion(
                            SchemaType.valueOf(found.path("schemaType").asString("AVRO")),
                            found.path("schema").asString(),
                            references);
            version.setNumber(number);
            known.put(path, version);
        }
        return version;
    }

    /** The full name of the subject that a schema of this one refers to. */
    static String target(String subject, JsonNode reference) {
        return new SchemaReference("", reference.path("subject").asString(), 1)
                .subjectFrom(subject);
    }

    /** The subject's own settings. */
    JsonNode config(String subject) throws InterruptedException {
        return api.find("GET", Api.path("/config/%s", subject), null)
                .orElseGet(MissingNode::getInstance);
    }

    /** The full name of the subject that this one stands for, or null if it is no alias. */
    @Nullable String aliasOf(String subject) throws InterruptedException {
        String alias = config(subject).path("alias").asString("");
        return alias.isEmpty() ? null : new SchemaReference("", alias, 1).subjectFrom(subject);
    }

    static @Nullable String ownLevel(JsonNode config) {
        return config.path(LEVEL).stringValue(null);
    }

    static boolean hasOtherSettings(JsonNode config) {
        return config.size() > (config.has(LEVEL) ? 1 : 0);
    }

    /** The level of a subject of this name that has none of its own. */
    Compatibility inheritedLevel(String subject) throws InterruptedException {
        String context =
                subject.startsWith(":.") ? subject.substring(0, subject.indexOf(':', 1) + 1) : "";
        String path =
                context.isEmpty()
                        ? "/config"
                        : Api.path("/config/%s?defaultToGlobal=true", context);
        return Objects.requireNonNullElse(
                Compatibility.parse(api.get(path).path(LEVEL).asString("")),
                Compatibility.BACKWARD);
    }
}

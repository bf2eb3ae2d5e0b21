package io.taffrail.cli.schema;

import io.taffrail.cli.command.Cluster;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.format.InvalidSchema;
import io.taffrail.schema.format.ParsedSchema;
import io.taffrail.schema.format.SchemaParser;
import io.taffrail.schema.format.SchemaSource;
import io.taffrail.schema.format.SchemaSource.NamedText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Looks up schemas in the cluster's registry. A failed lookup is an error, never a missing schema.
 */
public final class ClusterSchemas {

    private final Cluster cluster;
    private final Map<Integer, Optional<ParsedSchema>> byId = new HashMap<>();
    private boolean isWarned;

    /** A schema and the id that its records begin with. */
    public record Numbered(int id, ParsedSchema schema) {}

    public ClusterSchemas(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The schema with that id. Empty if there is none, or the cluster has no known gateway. */
    public Optional<ParsedSchema> byId(int id) {
        if (cluster.findGateway().isEmpty()) {
            if (!isWarned) {
                isWarned = true;
                System.err.println(
                        "taffrail: Records with a schema id are not decoded, because no gateway was found. Specify one with --http.");
            }
            return Optional.empty();
        }
        return byId.computeIfAbsent(id, _ -> find("/schemas/ids/" + id).map(this::parse));
    }

    /** The names of all subjects that begin so. */
    Set<String> subjects(String prefix) {
        Set<String> names = new HashSet<>();
        find("/subjects?subjectPrefix=" + encoded(prefix))
                .ifPresent(list -> list.forEach(name -> names.add(name.asString(""))));
        return names;
    }

    /** The newest schema of a subject, if it has one. */
    public Optional<Numbered> latest(String subject) {
        return find("/subjects/" + encoded(subject) + "/versions/latest")
                .map(found -> new Numbered(found.path("id").asInt(0), parse(found)));
    }

    private Optional<JsonNode> find(String path) {
        return cluster.requireGateway().find(path);
    }

    private ParsedSchema parse(JsonNode found) {
        SchemaType type = SchemaType.parse(found.path("schemaType").asString(""));
        if (type == null) {
            throw new CommandFailure(
                    "The registry has a schema of the unknown type "
                            + found.path("schemaType")
                            + ". Use --stored to bypass schemas.");
        }
        Map<String, String> references = new LinkedHashMap<>();
        addReferences(found, references);
        List<NamedText> named =
                references.entrySet().stream()
                        .map(each -> new NamedText(each.getKey(), each.getValue()))
                        .toList();
        try {
            return SchemaParser.parseRegistered(
                    new SchemaSource(type, found.path("schema").asString(""), named));
        } catch (InvalidSchema e) {
            throw new CommandFailure(
                    "Cannot parse a schema from the registry: "
                            + e.getMessage()
                            + ". Use --stored to bypass schemas.");
        }
    }

    /** Each stands behind those that it needs itself. */
    private void addReferences(JsonNode schema, Map<String, String> known) {
        for (JsonNode reference : schema.path("references")) {
            String name = reference.path("name").asString("");
            if (known.containsKey(name)) {
                continue;
            }
            String version = "/versions/" + reference.path("version").asInt(0);
            find("/subjects/" + encoded(reference.path("subject").asString("")) + version)
                    .ifPresent(used -> {
                        addReferences(used, known);
                        known.put(name, used.path("schema").asString(""));
                    });
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}

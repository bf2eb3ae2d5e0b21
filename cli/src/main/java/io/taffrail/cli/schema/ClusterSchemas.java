package io.taffrail.cli.schema;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.schema.Affinity;
import io.taffrail.schema.RecordName;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.format.InvalidSchema;
import io.taffrail.schema.format.ParsedSchema;
import io.taffrail.schema.format.SchemaParser;
import io.taffrail.schema.format.SchemaSource;
import io.taffrail.schema.format.SchemaSource.NamedText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/**
 * Looks up schemas in the cluster's registry. A failed lookup is an error, never a missing schema.
 */
public final class ClusterSchemas {

    private static final String QUALIFIED = "?referenceFormat=qualified";

    private final TargetCluster cluster;
    private final Map<Integer, Optional<ParsedSchema>> byId = new HashMap<>();
    private final Map<UUID, Optional<ParsedSchema>> byGuid = new HashMap<>();
    private final Map<Use, Optional<Related>> byUse = new HashMap<>();
    private boolean isWarned;

    private record Use(String topic, boolean isKey, int id) {}

    private record Related(ParsedSchema schema, Affinity affinity) {}

    /** A schema and the id that prefixes its records. */
    public record Numbered(int id, ParsedSchema schema) {}

    public ClusterSchemas(TargetCluster cluster) {
        this.cluster = cluster;
    }

    /** The schema with that id. Empty if there is none, or the cluster has no known gateway. */
    public Optional<ParsedSchema> byId(int id) {
        return hasGateway()
                ? byId.computeIfAbsent(
                        id, _ -> find("/schemas/ids/" + id + QUALIFIED).map(this::parse))
                : Optional.empty();
    }

    /** The schema that a record header names. */
    public Optional<ParsedSchema> byHeader(SchemaHeader header) {
        UUID guid = header.guid();
        if (guid == null) {
            return byId(header.id());
        }
        return hasGateway()
                ? byGuid.computeIfAbsent(
                        guid, _ -> find("/schemas/guids/" + guid + QUALIFIED).map(this::parse))
                : Optional.empty();
    }

    /** The schema whose id the key or value starts with, if it is related to the topic. */
    public Optional<ParsedSchema> byPrefix(String topic, boolean isKey, byte[] data) {
        int id = SchemaIdPrefix.of(data, 0, data.length);
        if (id == SchemaIdPrefix.NONE) {
            return Optional.empty();
        }
        var use = new Use(topic, isKey, id);
        return hasGateway()
                ? byUse.computeIfAbsent(use, this::related)
                        .filter(related -> related.affinity().allows(data.length))
                        .map(Related::schema)
                : Optional.empty();
    }

    /** Each context has its own ids, and the topic's subject selects one. */
    private Optional<Related> related(Use use) {
        String within = "&subject=" + encoded(Affinity.subject(use.topic(), use.isKey()));
        return find("/schemas/ids/" + use.id() + QUALIFIED + within)
                .map(this::parse)
                .map(schema -> new Related(schema, affinity(use, schema, within)));
    }

    private Affinity affinity(Use use, ParsedSchema schema, String within) {
        String path = "/schemas/ids/" + use.id() + "/subjects?deleted=true";
        // With a subject, the list has only that subject or the target of its alias.
        if (find(path + within).filter(list -> !list.isEmpty()).isPresent()) {
            return Affinity.TOPIC;
        }
        List<String> subjects = new ArrayList<>();
        find(path).ifPresent(list -> list.forEach(name -> subjects.add(name.asString(""))));
        String own = Affinity.subject(use.topic(), use.isKey());
        String alias =
                find("/config/" + encoded(own))
                        .map(config -> config.path("alias").asString(""))
                        .orElse(null);
        return subjects.stream()
                .map(subject ->
                        Affinity.of(
                                subject,
                                use.topic(),
                                use.isKey(),
                                alias,
                                name -> RecordName.isOf(schema.type(), schema.text(), name)))
                .reduce(Affinity::max)
                // The registry omits subjects that the user may not describe, such as record names.
                .orElse(Affinity.POSSIBLE);
    }

    private boolean hasGateway() {
        boolean isFound = cluster.findGateway().isPresent();
        if (!isFound && !isWarned) {
            isWarned = true;
            System.err.println(
                    "taffrail: Records with a schema id are not decoded, because no gateway was found. Specify one with --http.");
        }
        return isFound;
    }

    /** The newest schema of a subject, if it has one. */
    public Optional<Numbered> latest(String subject) {
        return find("/subjects/" + encoded(subject) + "/versions/latest")
                .map(found -> new Numbered(found.path("id").asInt(0), parse(found)));
    }

    /** The number of versions, including soft-deleted ones. */
    int versionCount(String subject) {
        return find("/subjects/" + encoded(subject) + "/versions?deleted=true")
                .map(JsonNode::size)
                .orElse(0);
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

    /** Adds the references in dependency order: each follows those that it needs. */
    private void addReferences(JsonNode schema, Map<String, String> known) {
        for (JsonNode reference : schema.path("references")) {
            String name = reference.path("name").asString("");
            if (known.containsKey(name)) {
                continue;
            }
            if (reference.path("version").asInt(0) < 1) {
                throw new CommandFailure(
                        "The reference "
                                + name
                                + " has no fixed version, so the order of its fields is unknown. Upgrade the gateway, or use --stored to bypass schemas.");
            }
            String version = "/versions/" + reference.path("version").asInt(0) + "?deleted=true";
            // A schema that is fetched by id has no subject, so its references are qualified.
            String context = Subject.parse(schema.path("subject").asString("")).context();
            find("/subjects/"
                            + encoded(
                                    Subject.within(context, reference.path("subject").asString(""))
                                            .text())
                            + version)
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

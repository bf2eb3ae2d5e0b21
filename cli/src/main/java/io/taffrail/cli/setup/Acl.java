package io.taffrail.cli.setup;

import io.taffrail.cli.access.AclPreset;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.plan.AclText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One ACL, in the words of the admin API. Pure. */
record Acl(
        String principal,
        String type,
        String name,
        String pattern,
        String operation,
        String permission,
        String host) {

    static final String CLUSTER = "CLUSTER";
    static final String LITERAL = "LITERAL";
    static final String ALLOW = "ALLOW";
    static final String ANY_HOST = "*";

    private static final List<String> OF_PRESETS =
            List.of("topic", "group", "transactional_id", "application_id", "output_topic");
    private static final List<String> OF_OPERATIONS =
            List.of("resource_type", "resource_name", "operation", "permission");

    static Acl of(JsonNode listed) {
        return new Acl(
                listed.path("principal").asString(),
                listed.path("resource_type").asString(),
                listed.path("resource_name").asString(),
                listed.path("pattern_type").asString(),
                listed.path("operation").asString(),
                listed.path("permission").asString(),
                listed.path("host").asString());
    }

    /** The ACLs that an entry stands for. */
    static List<Acl> of(Entry entry) {
        boolean hasPresets = !entry.texts("preset").isEmpty();
        for (String field : hasPresets ? OF_OPERATIONS : OF_PRESETS) {
            if (entry.has(field)) {
                throw new Rejection(
                        (hasPresets
                                        ? "%s cannot be combined with a preset. Use separate entries."
                                        : "%s needs a preset. Add one, or use resource_type and resource_name.")
                                .formatted(field));
            }
        }
        if (!entry.text("principal").contains(":")) {
            throw new Rejection(
                    "The principal %1$s has no type. Use User:%1$s or Group:%1$s."
                            .formatted(entry.text("principal")));
        }
        return hasPresets ? ofPresets(entry) : ofOperations(entry);
    }

    private static List<Acl> ofOperations(Entry entry) {
        String type = entry.text("resource_type");
        String name = or(entry, "resource_name", type.equals(CLUSTER) ? Resource.CLUSTER_NAME : "");
        if (type.isEmpty() || name.isEmpty() || entry.texts("operation").isEmpty()) {
            throw new Rejection(
                    "An ACL needs a preset, or a resource_type, a resource_name and an operation. Add what is missing.");
        }
        if (type.equals(CLUSTER) && !name.equals(Resource.CLUSTER_NAME) && !name.equals("*")) {
            throw new Rejection(
                    "The resource_name of the cluster is %s. Use %s, or omit it."
                            .formatted(name, Resource.CLUSTER_NAME));
        }
        return entry.texts("operation").stream()
                .map(operation ->
                        of(entry, type, name, or(entry, "pattern_type", LITERAL), operation))
                .toList();
    }

    private static List<Acl> ofPresets(Entry entry) {
        List<AclPreset> presets =
                entry.texts("preset").stream()
                        .flatMap(word -> AclPreset.named(word).stream())
                        .toList();
        Map<String, String> names = new LinkedHashMap<>();
        for (String field : OF_PRESETS.stream().filter(entry::has).toList()) {
            String option = "--" + field.replace('_', '-');
            if (entry.text(field).isEmpty()
                    || presets.stream().noneMatch(preset -> preset.accepts(option))) {
                throw new Rejection(
                        "%s is empty, or does not apply to these presets. Remove it."
                                .formatted(field));
            }
            names.put(option, entry.text(field));
        }
        List<Acl> acls = new ArrayList<>();
        try {
            for (AclPreset preset : presets) {
                for (AclPreset.Grant grant :
                        preset.grants(
                                names,
                                PatternType.fromString(or(entry, "pattern_type", LITERAL)))) {
                    acls.add(
                            of(
                                    entry,
                                    grant.resource().resourceType().name(),
                                    grant.resource().name(),
                                    grant.resource().patternType().name(),
                                    grant.operation().name()));
                }
            }
        } catch (CommandFailure e) {
            throw new Rejection(String.valueOf(e.getMessage()).replace("--", "").replace('-', '_'));
        }
        return acls;
    }

    private static Acl of(Entry entry, String type, String name, String pattern, String operation) {
        return new Acl(
                entry.text("principal"),
                type,
                name,
                pattern,
                operation,
                or(entry, "permission", ALLOW),
                or(entry, "host", ANY_HOST));
    }

    private static String or(Entry entry, String field, String fallback) {
        return entry.has(field) ? entry.text(field) : fallback;
    }

    /** Why it would match no request, or null. */
    @Nullable String lackOfEffect() {
        return AclText.isHost(host)
                ? new AclText(
                                principal,
                                type,
                                name,
                                !pattern.equals(LITERAL),
                                operation,
                                permission.equals(ALLOW))
                        .lackOfEffect(Set.of())
                : "The host %s is not an IP address. Use one such as 10.0.0.7, a range such as 10.0.0.0/8, or '*' for all."
                        .formatted(host);
    }

    /** The groups of a topic's webhooks belong to that topic, and the cluster to no prefix. */
    boolean isIn(Prefixes prefixes) {
        return prefixes.match(
                switch (type) {
                    case CLUSTER -> "";
                    case "GROUP" -> name.replaceFirst("^" + Webhooks.GROUP_PREFIX, "");
                    default -> name;
                });
    }

    Map<String, @Nullable Object> json() {
        return Output.object(
                "principal",
                principal,
                "resource_type",
                type,
                "resource_name",
                name,
                "pattern_type",
                pattern,
                "operation",
                operation,
                "permission",
                permission,
                "host",
                host);
    }

    String text() {
        return "%s %s %s on %s%s"
                .formatted(
                        permission.toLowerCase(Locale.ROOT),
                        principal,
                        operation,
                        type.equals(CLUSTER)
                                ? "the cluster"
                                : type.toLowerCase(Locale.ROOT)
                                        + " "
                                        + name
                                        + (pattern.equals(LITERAL) ? "" : "…"),
                        host.equals(ANY_HOST) ? "" : " from " + host);
    }
}

package io.taffrail.cli.registry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The result of checking a schema against a subject before it is registered.
 *
 * @param known the version with an equivalent schema, if there is one
 * @param reasons why it is rejected; empty if it is accepted
 * @param against the version that it is incompatible with, if that is the reason
 */
record SchemaCheckResult(
        String subject,
        String level,
        Optional<JsonNode> known,
        List<String> reasons,
        @Nullable String against) {

    private static final String VERSION = "oldSchemaVersion: ";
    private static final String WRITABLE = "READWRITE";

    static SchemaCheckResult of(RegistryClient registry, String subject, Map<String, Object> schema)
            throws InterruptedException {
        Optional<JsonNode> known = registry.lookUp(subject, schema);
        String level = registry.level(subject);
        if (known.isPresent()) {
            return new SchemaCheckResult(subject, level, known, List.of(), null);
        }
        List<String> reasons = new ArrayList<>();
        String against = null;
        for (String each : registry.incompatibilities(subject, schema)) {
            if (each.startsWith(VERSION)) {
                against = each.substring(VERSION.length());
            } else if (!each.startsWith("oldSchema: ") && !each.startsWith("compatibility: ")) {
                reasons.add(each);
            }
        }
        String mode = registry.mode(subject);
        if (!mode.equals(WRITABLE)) {
            reasons.add("the subject's mode is " + mode + ", which does not allow new schemas");
        }
        return new SchemaCheckResult(subject, level, known, reasons, against);
    }

    boolean isAccepted() {
        return reasons.isEmpty();
    }

    /** The rejection message, with one line per reason. */
    String rejection() {
        String compared =
                against == null
                        ? ""
                        : ": its compatibility level is "
                                + level
                                + ", and the schema is incompatible with version "
                                + against;
        return subject + " rejects this schema" + compared + "\n- " + String.join("\n- ", reasons);
    }

    Map<String, @Nullable Object> json() {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("subject", subject);
        json.put("accepted", isAccepted());
        json.put("compatibility", level);
        json.put("registered_version", known.map(each -> each.path("version")).orElse(null));
        json.put("compared_version", against == null ? null : Integer.valueOf(against));
        json.put("reasons", reasons);
        return json;
    }
}

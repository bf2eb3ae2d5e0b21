package io.taffrail.gateway.registry.rest;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.Scope;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A subject and its latest schema without the text, for display in lists. Confluent's API lists
 * only names, and would need three requests per subject.
 */
final class SubjectSummary {

    private SubjectSummary() {}

    /** For a deleted subject, shows its last schema. */
    static ObjectNode of(RegistryImage image, String subject) {
        RegisteredSchema latest = image.latest(subject);
        RegisteredSchema shown =
                latest == null ? List.copyOf(image.versions(subject).values()).getLast() : latest;
        SubjectConfig own = image.config(subject);
        return JsonNodeFactory.instance
                .objectNode()
                .put("subject", subject)
                .put("version", shown.version())
                .put("id", shown.id())
                .put("schemaType", shown.type().name())
                .put("compatibility", String.valueOf(Scope.config(image, subject).compatibility()))
                .put("hasOwnCompatibility", own != null && own.compatibility() != null)
                .put("deleted", latest == null);
    }
}

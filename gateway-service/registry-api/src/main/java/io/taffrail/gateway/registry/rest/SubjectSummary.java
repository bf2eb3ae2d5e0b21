package io.taffrail.gateway.registry.rest;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.Scope;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A subject with its latest schema but without the text, for lists that people read. Confluent's
 * API has only names in its lists, and would need three requests for each.
 */
final class SubjectSummary {

    private SubjectSummary() {}

    /** Of a deleted subject it is the last schema that it had. */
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

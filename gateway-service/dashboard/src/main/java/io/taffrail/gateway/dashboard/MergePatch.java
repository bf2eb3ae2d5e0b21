package io.taffrail.gateway.dashboard;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes the merge patch (RFC 7396) from one document to another. A null field equals a missing
 * one, because a patch cannot distinguish them. Arrays are replaced as a whole.
 */
public final class MergePatch {

    private MergePatch() {}

    /** Null when the documents are equal. */
    public static @Nullable ObjectNode between(JsonNode before, JsonNode after) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> field : after.properties()) {
            JsonNode then = before.get(field.getKey());
            JsonNode now = field.getValue();
            boolean wasThere = then != null && !then.isNull();
            if (now.isNull()) {
                if (wasThere) {
                    patch.putNull(field.getKey());
                }
            } else if (then != null && then.isObject() && now.isObject()) {
                ObjectNode inner = between(then, now);
                if (inner != null) {
                    patch.set(field.getKey(), inner);
                }
            } else if (!now.equals(then)) {
                patch.set(field.getKey(), now);
            }
        }
        for (Map.Entry<String, JsonNode> field : before.properties()) {
            if (!field.getValue().isNull() && !after.has(field.getKey())) {
                patch.putNull(field.getKey());
            }
        }
        return patch.isEmpty() ? null : patch;
    }
}

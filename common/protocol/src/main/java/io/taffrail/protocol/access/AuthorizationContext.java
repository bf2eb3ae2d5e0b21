package io.taffrail.protocol.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.errors.KafkaErrorResponse;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A request with everything that its authorization rule needs.
 *
 * @param message owned by the rule, which may remove parts of it
 * @param access the caller's permissions
 * @param image resolves topic ids to names
 */
record AuthorizationContext(ApiMessage message, short version, Access access, MetadataImage image) {

    <T extends ApiMessage> T request(Class<T> type) {
        return type.cast(message);
    }

    boolean allows(Operation operation, ResourceKind kind, String name) {
        return access.allows(operation, kind, name);
    }

    boolean allowsTopic(Operation operation, String name) {
        return access.allows(operation, ResourceKind.TOPIC, name);
    }

    /**
     * An unknown topic id is allowed, so that the handler reports that the topic does not exist.
     */
    boolean allowsTopic(Operation operation, @Nullable String name, Uuid id) {
        // A handler may use either when a request has both.
        String known = nameOf(name, id);
        String byId = nameOf(null, id);
        return (known == null || allowsTopic(operation, known))
                && (byId == null || allowsTopic(operation, byId));
    }

    /** The topic's name, from either the name or the id; null for an unknown id. */
    @Nullable String nameOf(@Nullable String name, Uuid id) {
        if (name != null && !name.isEmpty()) {
            return name;
        }
        if (id.equals(Uuid.ZERO_UUID)) {
            return name;
        }
        TopicImage topic =
                image.topic(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
        return topic == null ? null : topic.name();
    }

    /** Rejects the whole request with the error. */
    AuthorizationResult reject(Errors error) {
        return new AuthorizationResult.Rejected(
                KafkaErrorResponse.of(ApiKeys.forId(message.apiKey()), version, message, error));
    }

    /** Describes the missing permission, for responses that have an error message field. */
    String denialMessage(Operation operation, ResourceKind kind, String name) {
        return "%s at %s is not authorized to %s %s %s: add an ACL, for example with kafka-acls"
                .formatted(
                        access.caller().principal(), access.caller().host(), operation, kind, name);
    }
}

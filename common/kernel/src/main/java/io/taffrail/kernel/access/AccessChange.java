package io.taffrail.kernel.access;

import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A change that a node requests from the controller, after it has authorized the user itself. */
public sealed interface AccessChange {

    /** Fails if the key's origin has been revoked. */
    record CreateKey(ApiKey key) implements AccessChange {}

    record KeyUsed(String id) implements AccessChange {}

    /**
     * Removes the user's passwords, keys and group memberships, and revokes their tokens.
     *
     * @param removesAcls whether the user's allow ACLs are removed too
     */
    record DeleteUser(String user, boolean removesAcls) implements AccessChange {}

    record SetMembership(String group, String user, boolean isMember) implements AccessChange {}

    /** Ends a dashboard session, which would otherwise last until that time. */
    record SignOut(String user, String session, long expiresMs) implements AccessChange {}

    /** Stores a list, or postpones its expiry. */
    record StoreGroupList(GroupList list) implements AccessChange {}

    /** Sets the secret with which gateways sign tokens, unless one exists. */
    record CreateTokenSecret(String secret) implements AccessChange {

        @Override
        public String toString() {
            return "CreateTokenSecret";
        }
    }

    /**
     * @param webhook null deletes it
     * @param replaces the current revision, or null if the webhook must not exist yet
     */
    record ChangeWebhook(Webhook.Id id, @Nullable Webhook webhook, @Nullable UUID replaces)
            implements AccessChange {}

    /**
     * @param endpoint null deletes it
     * @param replaces the current revision, or null if the endpoint must not exist yet
     */
    record ChangeInbound(
            InboundEndpoint.Id id, @Nullable InboundEndpoint endpoint, @Nullable UUID replaces)
            implements AccessChange {}

    /**
     * An operation that changes no metadata but is recorded in the history.
     *
     * @param kind such as {@code RECORDS_DELETED}
     * @param resourceType such as {@code TOPIC} or {@code GROUP}
     * @param topic the affected topic, if there is exactly one
     */
    record Audit(
            String kind,
            String resourceType,
            String resourceName,
            @Nullable String topic,
            Map<String, String> details)
            implements AccessChange {

        public Audit {
            details = Map.copyOf(details);
        }
    }
}

package io.taffrail.controller.projection;

import io.taffrail.controller.projection.MetadataHistory.Description;
import io.taffrail.kernel.access.AccessChange.Audit;
import io.taffrail.kernel.access.Account;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.metadata.MetadataEvent.AccessEvent;
import io.taffrail.kernel.metadata.MetadataEvent.AccountChanged;
import io.taffrail.kernel.metadata.MetadataEvent.AclAdded;
import io.taffrail.kernel.metadata.MetadataEvent.AclRemoved;
import io.taffrail.kernel.metadata.MetadataEvent.ApiKeyChanged;
import io.taffrail.kernel.metadata.MetadataEvent.Audited;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataEvent.GroupListChanged;
import io.taffrail.kernel.metadata.MetadataEvent.InboundChanged;
import io.taffrail.kernel.metadata.MetadataEvent.QuotaChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TokenSecretChanged;
import io.taffrail.kernel.metadata.MetadataEvent.WebhookChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The history events for users, API keys, ACLs, quotas and audited operations. */
final class AccessHistory {

    private AccessHistory() {}

    /**
     * Omits anything that would help to guess a password or key. Null for internal bookkeeping
     * events.
     */
    static @Nullable Description describe(AccessEvent event, MetadataImage image) {
        return switch (event) {
            case AclAdded e -> acl("ACL_ADDED", e.acl(), null, facts(e.acl()));
            case AclRemoved e -> acl("ACL_REMOVED", e.acl(), facts(e.acl()), null);
            case CredentialChanged e -> {
                ScramCredential before = image.access().credentials(e.user()).get(e.mechanism());
                yield user("PASSWORD_CHANGED", e.user(), facts(before), facts(e.credential()));
            }
            case QuotaChanged e -> {
                Map<String, Double> own = image.access().quotas().get(e.entity());
                yield user(
                        "QUOTA_CHANGED",
                        e.entity().toString(),
                        fact(e.key(), own == null ? null : own.get(e.key())),
                        fact(e.key(), e.value()));
            }
            case AccountChanged e ->
                    account(e.user(), image.access().account(e.user()), e.account());
            case TokenSecretChanged _, GroupListChanged _ -> null;
            case WebhookChanged e ->
                    webhook(e.id(), image.access().webhooks().get(e.id()), e.webhook());
            case InboundChanged e ->
                    inbound(e.id(), image.access().inbound().get(e.id()), e.endpoint());
            case Audited(Audit audit) ->
                    new Description(
                            audit.kind(),
                            audit.resourceType(),
                            audit.resourceName(),
                            audit.topic(),
                            null,
                            null,
                            null,
                            new TreeMap<>(audit.details()));
            case ApiKeyChanged e
                    when e.key() != null && image.access().apiKeys().containsKey(e.id()) ->
                    null;
            case ApiKeyChanged e -> {
                ApiKey before = image.access().apiKeys().get(e.id());
                yield user(
                        "API_KEY_CHANGED",
                        e.key() == null ? e.id() : e.key().user(),
                        before == null
                                ? null
                                : new TreeMap<>(Map.of("key", e.id(), "user", before.user())),
                        fact("key", e.key() == null ? null : e.id()));
            }
        };
    }

    private static Description webhook(
            Webhook.Id id, @Nullable Webhook before, @Nullable Webhook after) {
        String kind;
        if (before == null || after == null) {
            kind = after == null ? "WEBHOOK_DELETED" : "WEBHOOK_CREATED";
        } else {
            kind =
                    before.secrets().equals(after.secrets())
                            ? "WEBHOOK_CHANGED"
                            : "WEBHOOK_SECRET_ROTATED";
        }
        return new Description(
                kind, "GROUP", id.group(), id.topic(), null, null, facts(before), facts(after));
    }

    private static @Nullable Map<String, ?> facts(@Nullable Webhook webhook) {
        if (webhook == null) {
            return null;
        }
        var facts = new TreeMap<String, Object>();
        facts.put("creator", webhook.creator().principal().toString());
        facts.put("concurrency", webhook.concurrency());
        if (webhook.hasTargets()) {
            facts.put("targets", true);
        } else {
            facts.put("origin", webhook.origin());
        }
        if (!webhook.format().headers().isEmpty()) {
            facts.put("headerNames", new TreeSet<>(webhook.format().headers().keySet()));
        }
        if (webhook.format().isValueOnly()) {
            facts.put("body", "value");
        }
        return facts;
    }

    private static Description inbound(
            InboundEndpoint.Id id,
            @Nullable InboundEndpoint before,
            @Nullable InboundEndpoint after) {
        String kind;
        if (before == null || after == null) {
            kind = after == null ? "INBOUND_ENDPOINT_DELETED" : "INBOUND_ENDPOINT_CREATED";
        } else {
            kind =
                    before.secrets().equals(after.secrets())
                            ? "INBOUND_ENDPOINT_CHANGED"
                            : "INBOUND_SECRET_ROTATED";
        }
        return new Description(
                kind, "TOPIC", id.topic(), id.topic(), null, null, facts(before), facts(after));
    }

    private static @Nullable Map<String, ?> facts(@Nullable InboundEndpoint endpoint) {
        if (endpoint == null) {
            return null;
        }
        var facts = new TreeMap<>(endpoint.settings());
        facts.put("name", endpoint.id().name());
        facts.put("creator", endpoint.creator().caller().principal().toString());
        return facts;
    }

    private static Description user(
            String kind,
            String name,
            @Nullable Map<String, ?> before,
            @Nullable Map<String, ?> after) {
        return new Description(kind, "USER", name, null, null, null, before, after);
    }

    private static Description acl(
            String kind, Acl acl, @Nullable Map<String, ?> before, @Nullable Map<String, ?> after) {
        boolean isTopic = acl.resource().kind() == ResourceKind.TOPIC;
        String topic = isTopic && !acl.resource().isPrefix() ? acl.resource().name() : null;
        return new Description(
                kind, "ACL", acl.principal().toString(), topic, null, null, before, after);
    }

    private static Map<String, ?> facts(Acl acl) {
        var facts = new LinkedHashMap<String, Object>();
        facts.put("resourceType", acl.resource().kind().name());
        facts.put("resourceName", acl.resource().name());
        facts.put("patternType", acl.resource().isPrefix() ? "PREFIXED" : "LITERAL");
        facts.put("principal", acl.principal().toString());
        facts.put("host", acl.host());
        facts.put("operation", acl.operation().name());
        facts.put("permission", acl.isAllowed() ? "ALLOW" : "DENY");
        return facts;
    }

    private static @Nullable Map<String, ?> facts(@Nullable ScramCredential credential) {
        return credential == null ? null : Map.of("mechanism", credential.mechanism());
    }

    private static @Nullable Map<String, ?> fact(String name, @Nullable Object value) {
        return value == null ? null : Map.of(name, value);
    }

    private static @Nullable Description account(String user, Account before, Account after) {
        if (after.deletedMs() > before.deletedMs()) {
            return user(
                    "USER_DELETED", user, Map.of("groups", new TreeSet<>(before.groups())), null);
        }
        return before.groups().equals(after.groups())
                ? null
                : user(
                        "USER_GROUPS_CHANGED",
                        user,
                        Map.of("groups", new TreeSet<>(before.groups())),
                        Map.of("groups", new TreeSet<>(after.groups())));
    }
}

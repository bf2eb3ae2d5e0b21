package io.taffrail.gateway.dashboard;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Describes each change of a user, ACL or quota in one sentence. Deterministic, without I/O. */
final class AccessSentences {

    /** Audited operations, and changes of accounts. */
    static final List<String> ADMIN_KINDS =
            List.of(
                    "USER_DELETED",
                    "USER_GROUPS_CHANGED",
                    "RECORDS_DELETED",
                    "GROUP_DELETED",
                    "OFFSETS_DELETED",
                    "OFFSETS_RESET",
                    "OFFSETS_SET",
                    "MEMBERS_REMOVED",
                    "DEAD_LETTERS_DISMISSED",
                    "RECORDS_REPLAYED",
                    "TRANSACTION_ABORTED",
                    "TRANSACTION_COMMITTED",
                    "VOTER_ADDED",
                    "VOTER_REMOVED",
                    "CONTROLLER_UNREGISTERED",
                    "JOIN_ACCEPTED",
                    "STRAY_LOG_ADOPTED",
                    "STRAY_LOG_REMOVED",
                    "SCHEMA_REGISTERED",
                    "SCHEMA_DELETED",
                    "SCHEMA_CONFIG_CHANGED",
                    "SCHEMA_MODE_CHANGED",
                    "SCHEMA_CONTEXT_DELETED",
                    "WEBHOOK_CREATED",
                    "WEBHOOK_CHANGED",
                    "WEBHOOK_SECRET_ROTATED",
                    "WEBHOOK_DELETED",
                    "INBOUND_ENDPOINT_CREATED",
                    "INBOUND_ENDPOINT_CHANGED",
                    "INBOUND_SECRET_ROTATED",
                    "INBOUND_ENDPOINT_DELETED",
                    "DRILL_STARTED",
                    "CONNECTOR_CHANGED");

    private AccessSentences() {}

    /**
     * @param name the name of the user or quota entity
     * @return null for another kind of event
     */
    static @Nullable String of(String kind, String name, JsonNode before, JsonNode after) {
        return switch (kind) {
            case "ACL_ADDED" -> "ACL added: " + acl(after);
            case "ACL_REMOVED" -> "ACL removed: " + acl(before);
            case "PASSWORD_CHANGED" ->
                    "password of %s %s"
                            .formatted(
                                    name,
                                    after.isEmpty()
                                            ? "removed"
                                            : before.isEmpty() ? "set" : "changed");
            case "QUOTA_CHANGED" -> "quota of %s: %s".formatted(name, quota(before, after));
            case "API_KEY_CHANGED" ->
                    after.isEmpty()
                            ? "API key %s%s revoked"
                                    .formatted(
                                            name,
                                            before.has("user")
                                                    ? " of " + before.path("user").asString("")
                                                    : "")
                            : "API key %s created for %s"
                                    .formatted(after.path("key").asString(""), name);
            case "USER_DELETED" -> "user " + name + " deleted";
            case "USER_GROUPS_CHANGED" ->
                    "groups of %s: %s"
                            .formatted(
                                    name,
                                    after.path("groups").isEmpty()
                                            ? "none"
                                            : after.path("groups")
                                                    .valueStream()
                                                    .map(JsonNode::asString)
                                                    .collect(Collectors.joining(", ")));
            default -> null;
        };
    }

    private static String acl(JsonNode acl) {
        boolean isAllowed = acl.path("permission").asString("").equals("ALLOW");
        String host = acl.path("host").asString("*");
        String operation = words(acl.path("operation").asString(""));
        return "%s %s on %s for %s%s"
                .formatted(
                        isAllowed ? "allow" : "deny",
                        operation.equals("all") ? "all operations" : operation,
                        resource(acl),
                        acl.path("principal").asString(""),
                        host.equals("*") ? "" : " from " + host);
    }

    private static String resource(JsonNode acl) {
        String kind = words(acl.path("resourceType").asString(""));
        String name = acl.path("resourceName").asString("");
        if (kind.equals("cluster")) {
            return "the cluster";
        }
        if (acl.path("patternType").asString("").equals("PREFIXED")) {
            return "%ss with prefix %s".formatted(kind, name);
        }
        return name.equals("*") ? "all " + kind + "s" : kind + " " + name;
    }

    private static String quota(JsonNode before, JsonNode after) {
        String key =
                (after.isEmpty() ? before : after).propertyNames().stream().findFirst().orElse("");
        return "%s changed from %s to %s".formatted(key, value(before, key), value(after, key));
    }

    private static String value(JsonNode quota, String key) {
        JsonNode value = quota.get(key);
        if (value == null) {
            return "none";
        }
        double number = value.asDouble(0);
        return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
    }

    private static String words(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}

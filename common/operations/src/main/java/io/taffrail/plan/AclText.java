package io.taffrail.plan;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An ACL in Kafka's terms. It recognizes those that decide no request, although Kafka's API accepts
 * them. Pure.
 *
 * @param type such as {@code TOPIC}
 * @param operation such as {@code READ}
 */
public record AclText(
        String principal,
        String type,
        String name,
        boolean isPrefix,
        String operation,
        boolean isAllowed) {

    private static final String TOPIC = "TOPIC";

    /**
     * Why the ACL has no effect, with the remedy, or null if it has one.
     *
     * @param superUsers their principals, as far as they are known
     */
    public @Nullable String lackOfEffect(Set<String> superUsers) {
        int colon = principal.indexOf(':');
        String kind = principal.substring(0, Math.max(0, colon));
        String user = principal.substring(colon + 1);
        String intended =
                (kind.strip().equalsIgnoreCase("Group") ? "Group:" : "User:") + user.strip();
        if (!kind.equals("User") && !kind.equals("Group")) {
            return "The principal %s has an unknown type. Use %s.".formatted(principal, intended);
        }
        if (isPrefix && name.endsWith("*")) {
            return "The prefix %s contains *, which is not a wildcard in a prefix. Remove it, or use the name * without a prefix for all resources."
                    .formatted(name);
        }
        // The remaining names are valid, but so unlikely that a denial is taken for a mistake.
        if (isAllowed) {
            return null;
        }
        if (superUsers.contains(principal)) {
            return "%s is a super user, to whom no ACL applies. Remove the user from super.users first."
                    .formatted(principal);
        }
        if ((user.startsWith("*") || user.endsWith("*")) && !principal.equals("User:*")) {
            return "The * in the principal %s is not a wildcard. Name one user or group, or use User:* for all users."
                    .formatted(principal);
        }
        if (!principal.equals(intended)) {
            return "The principal '%s' has a space beside its name. Use %s."
                    .formatted(principal, intended);
        }
        if (user.matches("(?s).*[,;]\\s*(User|Group):.*")) {
            return "The principal %s lists several names. Use one ACL for each."
                    .formatted(principal);
        }
        if (!name.equals("*") && lackOfName() instanceof String why) {
            return why;
        }
        return isRequested()
                ? null
                : "No request needs %s on a resource of type %s. Deny another operation, or name the topics or groups to protect."
                        .formatted(operation, type);
    }

    /** Whether it has the form of an IP address or range, or is {@code *}. */
    public static boolean isHost(String host) {
        return host.matches("\\*|([\\d.]+|\\[?[\\p{XDigit}.]*:[\\p{XDigit}:.]*]?)(/\\d{1,3})?");
    }

    private @Nullable String lackOfName() {
        boolean isTopic = type.equals(TOPIC);
        if (name.contains("*") || (isTopic && name.contains("?"))) {
            return "The name %s matches only itself: * or ? is not a wildcard within a name. Use a prefix."
                    .formatted(name);
        }
        if (isTopic && name.matches("(?s).*,.*|\\s.*|.*\\s")) {
            return "No topic has the name '%s'. Use one ACL for each topic, without spaces."
                    .formatted(name);
        }
        if (isTopic && name.matches("(?s)__(scheduled|targets|deliveries)\\..*")) {
            return "The internal topic %s has the ACLs of its topic. Name that topic."
                    .formatted(name);
        }
        return type.equals("USER") && !isPrefix && !name.startsWith("User:")
                ? "The name of a USER resource includes its type. Use User:%s.".formatted(name)
                : null;
    }

    private boolean isRequested() {
        Set<String> types =
                switch (operation) {
                    case "READ" -> Set.of(TOPIC, "GROUP");
                    case "WRITE" -> Set.of(TOPIC, "TRANSACTIONAL_ID");
                    case "CREATE", "ALTER" -> Set.of(TOPIC, "CLUSTER");
                    case "DELETE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS" ->
                            Set.of(TOPIC, "GROUP", "CLUSTER");
                    case "CLUSTER_ACTION", "IDEMPOTENT_WRITE" -> Set.of("CLUSTER");
                    case "CREATE_TOKENS", "DESCRIBE_TOKENS" -> Set.of("USER");
                    case "TWO_PHASE_COMMIT" -> Set.of("TRANSACTIONAL_ID");
                    default -> Set.of(type);
                };
        return types.contains(type);
    }
}

package io.taffrail.kernel.access;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes the authorization decisions for every API. Immutable: a change of settings or ACLs creates
 * new rules.
 *
 * <p>As in Kafka, a deny ACL overrides any allow ACL, and only super users can access a resource
 * without ACLs, unless the settings allow everyone.
 */
public final class AccessRules {

    /** Allows everything to everyone. */
    public static final AccessRules NONE = new AccessRules(AccessSettings.OFF, AccessImage.EMPTY);

    // With one of these prefixes, a name is that of a topic's companion, and has the topic's ACLs.
    public static final String SCHEDULE_PREFIX = "__scheduled.";
    public static final String TARGETS_PREFIX = "__targets.";
    public static final String DELIVERIES_PREFIX = "__deliveries.";
    private static final List<String> COMPANION_PREFIXES =
            List.of(SCHEDULE_PREFIX, TARGETS_PREFIX, DELIVERIES_PREFIX);

    /** A name that no resource has, so that only wildcard ACLs apply to it. */
    private static final String NO_NAME = "\0";

    /** Writing to this topic changes the schemas of all topics. */
    private static final String SCHEMAS = "_schemas";

    private final AccessSettings settings;
    private final AccessImage image;

    public AccessRules(AccessSettings settings, AccessImage image) {
        this.settings = settings;
        this.image = image;
    }

    public AccessSettings settings() {
        return settings;
    }

    /** The caller's permissions under these rules. */
    public Access of(Caller caller) {
        boolean isUnrestricted =
                !settings.areAclsOn()
                        || caller.isNode()
                        || settings.superUsers().contains(caller.principal());
        return isUnrestricted ? Access.unrestricted(caller) : new ByAcls(caller);
    }

    /** Whether an unauthenticated client may do more than the ACLs allow to all users. */
    public boolean areOpenToAnonymous() {
        return settings.allowsWithoutAcl() || of(Caller.anonymous("")).isUnlimited();
    }

    /** Whether the caller may perform the operation, and the reason. */
    public AccessDecision decide(
            Caller caller, Operation operation, ResourceKind kind, String name) {
        if (!settings.areAclsOn()) {
            return new AccessDecision(true, AccessDecision.Reason.NO_AUTHORIZER, List.of());
        }
        if (caller.isNode() || settings.superUsers().contains(caller.principal())) {
            return new AccessDecision(true, AccessDecision.Reason.SUPER_USER, List.of());
        }
        List<Acl> acls = image.aclsFor(kind, ownerOf(kind, name));
        if (acls.isEmpty()) {
            boolean needsAcl =
                    kind == ResourceKind.USER
                            || (kind == ResourceKind.TOPIC
                                    && operation == Operation.WRITE
                                    && name.equals(SCHEMAS));
            return new AccessDecision(
                    settings.allowsWithoutAcl() && !needsAcl, AccessDecision.Reason.NO_ACL, acls);
        }
        Account account = image.account(caller.principal().name());
        var allowing = new ArrayList<Acl>();
        for (Acl acl : acls) {
            if (acl.appliesTo(caller, account) && acl.coversOperation(operation)) {
                if (!acl.isAllowed()) {
                    return new AccessDecision(false, AccessDecision.Reason.DENIED, List.of(acl));
                }
                allowing.add(acl);
            }
        }
        return allowing.isEmpty()
                ? new AccessDecision(false, AccessDecision.Reason.NOT_ALLOWED, acls)
                : new AccessDecision(true, AccessDecision.Reason.ALLOWED, allowing);
    }

    private static String ownerOf(ResourceKind kind, String name) {
        String webhook = Webhook.Id.GROUP_PREFIX;
        return switch (kind) {
            case TOPIC -> ownerOf(name);
            case GROUP ->
                    name.startsWith(webhook + DELIVERIES_PREFIX)
                            ? webhook + ownerOf(name.substring(webhook.length()))
                            : name;
            default -> name;
        };
    }

    private static String ownerOf(String topic) {
        for (String prefix : COMPANION_PREFIXES) {
            if (topic.startsWith(prefix)) {
                return topic.substring(prefix.length());
            }
        }
        return topic;
    }

    private final class ByAcls implements Access {

        private final Caller caller;

        ByAcls(Caller caller) {
            this.caller = caller;
        }

        @Override
        public Caller caller() {
            return caller;
        }

        @Override
        public boolean allows(Operation operation, ResourceKind kind, String name) {
            return decide(caller, operation, kind, name).isAllowed();
        }

        @Override
        public boolean isDenied(Operation operation, ResourceKind kind, String name) {
            return decide(caller, operation, kind, name).reason() == AccessDecision.Reason.DENIED;
        }

        @Override
        public boolean isGranted(Operation operation, ResourceKind kind, String name) {
            return decide(caller, operation, kind, name).reason() == AccessDecision.Reason.ALLOWED;
        }

        @Override
        public boolean covers(String user) {
            Principal other = Principal.user(user);
            if (settings.superUsers().contains(other)) {
                return false;
            }
            if (isGranted(Operation.ALTER, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME)) {
                return true;
            }
            // The two users' permissions can differ only for the names and addresses in the ACLs of
            // either.
            Set<String> hosts = new HashSet<>(List.of(caller.host()));
            Set<ResourcePattern> patterns = new HashSet<>();
            for (Acl acl : image.acls()) {
                String host = acl.host().split("/", 2)[0];
                if (acl.appliesTo(new Caller(other, host), image.account(user))
                        || acl.appliesTo(at(host), image.account(caller.principal().name()))) {
                    hosts.addAll(HostRange.boundaries(acl.host()));
                    patterns.add(acl.resource());
                }
            }
            return hosts.stream()
                    .allMatch(host ->
                            patterns.stream()
                                    .allMatch(
                                            pattern -> coversOn(pattern, new Caller(other, host))));
        }

        private Caller at(String host) {
            return new Caller(caller.principal(), host, caller.groups());
        }

        private boolean coversOn(ResourcePattern pattern, Caller other) {
            for (String name : List.of(pattern.name(), pattern.name() + NO_NAME)) {
                for (Operation operation : Operation.values()) {
                    if (decide(other, operation, pattern.kind(), name).isAllowed()
                            && !decide(at(other.host()), operation, pattern.kind(), name)
                                    .isAllowed()) {
                        return false;
                    }
                }
            }
            return true;
        }

        @Override
        public boolean allowsAny(Operation operation, ResourceKind kind) {
            if (allows(operation, kind, NO_NAME)) {
                return true;
            }
            Account account = image.account(caller.principal().name());
            var allowed = new ArrayList<ResourcePattern>();
            var denied = new ArrayList<ResourcePattern>();
            for (Acl acl : image.acls()) {
                boolean counts =
                        acl.resource().kind() == kind
                                && acl.appliesTo(caller, account)
                                && acl.coversOperation(operation);
                if (counts) {
                    (acl.isAllowed() ? allowed : denied).add(acl.resource());
                }
            }
            return allowed.stream()
                    .anyMatch(one -> denied.stream().noneMatch(other -> other.coversAll(one)));
        }
    }
}

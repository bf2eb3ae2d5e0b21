package io.taffrail.gateway.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The caller of a request, and that caller's current permissions. Long-running operations check
 * again, since permissions can be revoked and passwords changed. Thread-safe.
 */
public final class CallerAccess {

    /** The message for a client that sends no credentials where they are required. */
    public static final String AUTHENTICATION_REQUIRED =
            "authentication is required: send a user name and password (Basic), an API key (X-API-Key)"
                    + " or a token (Bearer)";

    /** More than any request checks before it reads its body. */
    private static final int USED_MAX = 4;

    private final CallerPermissions permissions;
    private volatile Identity identity;
    private volatile @Nullable ScopedAccess scoped;
    private volatile List<Permission> used = List.of();

    private record Permission(Operation operation, ResourceKind kind, String name) {}

    /**
     * What the caller has authenticated with.
     *
     * @param clientId a client id as in Kafka, for quotas; empty if there is none
     * @param scope null unless the credential is a token that is restricted to some records
     */
    record Identity(
            Caller caller, String clientId, Credential credential, @Nullable TokenScope scope) {}

    CallerAccess(CallerPermissions permissions, Identity identity) {
        this.permissions = permissions;
        this.identity = identity;
    }

    /** For operations that the gateway performs for itself. */
    public static CallerAccess unlimited() {
        return new CallerPermissions(
                        () -> AccessRules.NONE, () -> AccessImage.EMPTY, Clock.system())
                .anonymous("");
    }

    public Caller caller() {
        return identity.caller();
    }

    public Credential credential() {
        return identity.credential();
    }

    /** The scope of the caller's token; null if the caller has its full permissions. */
    public @Nullable TokenScope scope() {
        return identity.scope();
    }

    /** The same caller under a client id, for quotas. */
    public CallerAccess withClientId(String clientId) {
        Identity by = identity;
        return new CallerAccess(
                permissions, new Identity(by.caller(), clientId, by.credential(), by.scope()));
    }

    /**
     * The same user, independent of any credential, for state that all of the user's connections
     * share.
     */
    public CallerAccess lasting() {
        Identity by = identity;
        return new CallerAccess(
                permissions,
                new Identity(by.caller(), by.clientId(), Credential.LASTING, by.scope()));
    }

    /** Whether required credentials are missing. */
    public boolean isMissing() {
        return identity.credential() == Credential.MISSING;
    }

    /**
     * Switches to a credential that the caller has sent later on the same socket.
     *
     * @return false if it is for another user or another scope
     */
    public boolean renew(CallerAccess later) {
        Identity before = identity;
        Identity after = later.identity;
        boolean isSame =
                before.caller().principal().equals(after.caller().principal())
                        && (before.scope() == null
                                ? after.scope() == null
                                : after.scope() != null && before.scope().isLike(after.scope()));
        if (!isMissing() && !isSame) {
            return false;
        }
        identity = after;
        return true;
    }

    /**
     * The caller's current permissions. They apply only while {@link #authenticationError} returns
     * null.
     */
    public Access now() {
        Identity by = identity;
        if (by.credential() == Credential.MISSING) {
            return new NoAccess(by.caller());
        }
        Access all = permissions.now(by.caller());
        if (by.scope() == null) {
            return all;
        }
        // Returns the same object while nothing changes, so that results can be cached.
        ScopedAccess known = scoped;
        if (known == null || known.creatorAccess() != all || known.scope() != by.scope()) {
            known = new ScopedAccess(all, by.scope());
            scoped = known;
        }
        return known;
    }

    public AccessRules rules() {
        return permissions.rules();
    }

    /** Whether ACLs are enforced. Otherwise all operations are allowed. */
    public boolean areAclsOn() {
        return permissions.rules().settings().areAclsOn();
    }

    /** Returns a rejection if the caller is not or no longer authenticated, or else null. */
    public @Nullable Rejection authenticationError() {
        Identity by = identity;
        if (permissions.isValid(by.credential())) {
            return null;
        }
        return new Rejection(ErrorCode.SASL_AUTHENTICATION_FAILED, authenticationMessage(by));
    }

    private String authenticationMessage(Identity by) {
        if (by.credential() == Credential.MISSING) {
            return AUTHENTICATION_REQUIRED;
        }
        if (by.scope() != null && permissions.hasExpired(by.credential())) {
            return "the token expired at "
                    + Instant.ofEpochMilli(by.credential().expiresMs())
                    + ": request a new one";
        }
        // A page must not learn which user issued its token.
        return by.scope() != null
                ? "the credential that the token was issued with was revoked"
                : "the password, key or token of "
                        + by.caller().principal()
                        + " has expired or was revoked: authenticate again";
    }

    /**
     * Returns a rejection if the caller is not currently authorized for the operation, or else
     * null.
     */
    public @Nullable Rejection rejection(Operation operation, ResourceKind kind, String name) {
        Rejection over = authenticationError();
        if (over != null) {
            return over;
        }
        Access access = now();
        if (!access.allows(operation, kind, name)) {
            return AccessErrors.of(identity, operation, kind, name);
        }
        if (!access.isUnlimited() && used.size() < USED_MAX) {
            var permission = new Permission(operation, kind, name);
            var more = new ArrayList<>(used);
            more.remove(permission);
            more.add(permission);
            used = more;
        }
        return null;
    }

    /** Whether a token names the group, and its creator may currently read it. */
    boolean hasTokenFor(String group) {
        return now() instanceof ScopedAccess(Access creator, TokenScope scope)
                && group.equals(scope.group())
                && creator.allows(Operation.READ, ResourceKind.GROUP, group);
    }

    /** Whether a token names the webhook, and its creator may currently read it. */
    public boolean hasTokenFor(Webhook.Id webhook) {
        return now() instanceof ScopedAccess(Access creator, TokenScope scope)
                && webhook.topic().equals(scope.topic())
                && webhook.name().equals(scope.webhook())
                && creator.allows(Operation.READ, ResourceKind.GROUP, webhook.group());
    }

    /** Repeats the checks with which a request began, once its body has arrived. */
    public @Nullable Rejection recheck() {
        for (Permission each : used) {
            if (!now().allows(each.operation(), each.kind(), each.name())) {
                return AccessErrors.of(identity, each.operation(), each.kind(), each.name());
            }
        }
        return authenticationError();
    }

    boolean hasExpired() {
        return permissions.hasExpired(identity.credential());
    }

    /** As {@link #rejection}, for the cluster resource. */
    public @Nullable Rejection rejectionOnCluster(Operation operation) {
        return rejection(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    /**
     * Returns a rejection if the token's key or rate restriction forbids the record, or else null.
     * Does not check the Write permission.
     */
    public @Nullable Rejection rejectionOfRecord(byte @Nullable [] key) {
        TokenScope scope = identity.scope();
        return scope == null ? null : permissions.rejection(scope, key);
    }

    /**
     * Returns a rejection if the token does not allow that key, or else null. Does not check the
     * topic's ACLs.
     */
    public @Nullable Rejection rejectionOfKey(byte[] key) {
        TokenScope scope = identity.scope();
        return scope == null || scope.hasKey(key) ? null : AccessErrors.ofKey(scope, "accesses");
    }

    /** Whether that quota applies to the caller. */
    public boolean hasQuota(QuotaKey key) {
        return permissions.hasQuotas()
                && permissions.hasQuota(identity.caller().principal(), identity.clientId(), key);
    }

    /** Returns a rejection if the caller is throttled, or else null. */
    public @Nullable Rejection overQuota(QuotaKey key) {
        long waitMs = waitMs(key);
        return waitMs == 0 ? null : AccessErrors.overQuota(identity, key, waitMs);
    }

    /** How long the caller is throttled; 0 if it is within its quota. */
    public long waitMs(QuotaKey key) {
        return permissions.use(identity.caller().principal(), identity.clientId(), key, 0);
    }

    /** Records usage against the quota. */
    public void recordUsage(QuotaKey key, long amount) {
        permissions.use(identity.caller().principal(), identity.clientId(), key, amount);
    }

    /** Whether the caller is the anonymous user. */
    static boolean isAnonymous(Identity by) {
        return by.caller().principal().equals(Principal.ANONYMOUS);
    }
}

package io.taffrail.gateway.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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
    public static final String SIGN_IN =
            "authentication is required: send a user name and password (Basic), an API key (X-API-Key)"
                    + " or a token (Bearer)";

    /** More than any request checks before it reads its body. */
    private static final int USED_MAX = 4;

    private final CallerRights rights;
    private volatile Shown shown;
    private volatile @Nullable ScopedAccess scoped;
    private volatile List<Permission> used = List.of();

    private record Permission(Operation operation, ResourceKind kind, String name) {}

    /**
     * What the caller has authenticated with.
     * @param clientId a client id as in Kafka, for quotas; empty if there is none
     * @param scope null unless the credential is a token that is restricted to some records
     */
    record Shown(
            Caller caller, String clientId, Credential credential, @Nullable TokenScope scope) {}

    CallerAccess(CallerRights rights, Shown shown) {
        this.rights = rights;
        this.shown = shown;
    }

    /** For operations that the gateway performs for itself. */
    public static CallerAccess unlimited() {
        return new CallerRights(() -> AccessRules.NONE, () -> AccessImage.EMPTY, Clock.system())
                .anonymous("");
    }

    public Caller caller() {
        return shown.caller();
    }

    public Credential credential() {
        return shown.credential();
    }

    /** The scope of the caller's token; null if the caller has its full permissions. */
    public @Nullable TokenScope scope() {
        return shown.scope();
    }

    /** The same caller under a client id, for quotas. */
    public CallerAccess withClientId(String clientId) {
        Shown by = shown;
        return new CallerAccess(
                rights, new Shown(by.caller(), clientId, by.credential(), by.scope()));
    }

    /**
     * The same user, independent of any credential, for state that all of the user's connections
     * share.
     */
    public CallerAccess lasting() {
        Shown by = shown;
        return new CallerAccess(
                rights, new Shown(by.caller(), by.clientId(), Credential.LASTING, by.scope()));
    }

    /** Whether required credentials are missing. */
    public boolean isMissing() {
        return shown.credential() == Credential.MISSING;
    }

    /**
     * Switches to a credential that the caller has sent later on the same socket.
     * @return false if it is for another user or another scope
     */
    public boolean renew(CallerAccess later) {
        Shown before = shown;
        Shown after = later.shown;
        boolean isSame =
                before.caller().principal().equals(after.caller().principal())
                        && (before.scope() == null
                                ? after.scope() == null
                                : after.scope() != null && before.scope().isLike(after.scope()));
        if (!isMissing() && !isSame) {
            return false;
        }
        shown = after;
        return true;
    }

    /** The caller's current permissions. They apply only while {@link #end} returns null. */
    public Access now() {
        Shown by = shown;
        if (by.credential() == Credential.MISSING) {
            return new NoAccess(by.caller());
        }
        Access all = rights.now(by.caller());
        if (by.scope() == null) {
            return all;
        }
        // Returns the same object while nothing changes, so that results can be cached.
        ScopedAccess known = scoped;
        if (known == null || known.ofMaker() != all || known.scope() != by.scope()) {
            known = new ScopedAccess(all, by.scope());
            scoped = known;
        }
        return known;
    }

    public AccessRules rules() {
        return rights.rules();
    }

    /** Whether ACLs are enforced. Otherwise all operations are allowed. */
    public boolean areAclsOn() {
        return rights.rules().settings().areAclsOn();
    }

    /** Returns a rejection if the caller is not or no longer authenticated, or else null. */
    public @Nullable Rejected end() {
        Shown by = shown;
        if (rights.holds(by.credential())) {
            return null;
        }
        return new Rejected(ErrorCode.SASL_AUTHENTICATION_FAILED, whyEnded(by));
    }

    private String whyEnded(Shown by) {
        if (by.credential() == Credential.MISSING) {
            return SIGN_IN;
        }
        if (by.scope() != null && rights.hasExpired(by.credential())) {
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
    public @Nullable Rejected objection(Operation operation, ResourceKind kind, String name) {
        Rejected over = end();
        if (over != null) {
            return over;
        }
        Access access = now();
        if (!access.allows(operation, kind, name)) {
            return Refusals.of(shown, operation, kind, name);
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

    /** Repeats the checks with which a request began, once its body has arrived. */
    public @Nullable Rejected withdrawn() {
        for (Permission each : used) {
            if (!now().allows(each.operation(), each.kind(), each.name())) {
                return Refusals.of(shown, each.operation(), each.kind(), each.name());
            }
        }
        return end();
    }

    boolean hasExpired() {
        return rights.hasExpired(shown.credential());
    }

    /** As {@link #objection}, for the cluster resource. */
    public @Nullable Rejected objectionOnCluster(Operation operation) {
        return objection(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    /**
     * Returns a rejection if the token's key or rate restriction forbids the record, or else null.
     * Does not check the Write permission.
     */
    public @Nullable Rejected objectionToRecord(byte @Nullable [] key) {
        TokenScope scope = shown.scope();
        return scope == null ? null : rights.objection(scope, key);
    }

    /**
     * Returns a rejection if the token does not allow that key, or else null. Does not check the
     * topic's ACLs.
     */
    public @Nullable Rejected objectionToKey(byte[] key) {
        TokenScope scope = shown.scope();
        return scope == null || scope.hasKey(key) ? null : Refusals.ofKey(scope, "accesses");
    }

    /** Whether that quota applies to the caller. */
    public boolean hasQuota(QuotaKey key) {
        return rights.hasQuotas()
                && rights.hasQuota(shown.caller().principal(), shown.clientId(), key);
    }

    /** Returns a rejection if the caller is throttled, or else null. */
    public @Nullable Rejected overQuota(QuotaKey key) {
        long waitMs = waitMs(key);
        return waitMs == 0 ? null : Refusals.overQuota(shown, key, waitMs);
    }

    /** How long the caller is throttled; 0 if it is within its quota. */
    public long waitMs(QuotaKey key) {
        return rights.use(shown.caller().principal(), shown.clientId(), key, 0);
    }

    /** Records usage against the quota. */
    public void uses(QuotaKey key, long amount) {
        rights.use(shown.caller().principal(), shown.clientId(), key, amount);
    }

    /** Whether the caller is the anonymous user. */
    static boolean isAnonymous(Shown by) {
        return by.caller().principal().equals(Principal.ANONYMOUS);
    }
}

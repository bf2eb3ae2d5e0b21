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
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whose request it is, and what that caller may do at the moment of the question. What goes on for
 * long asks again, since rights are withdrawn and passwords changed meanwhile. Any thread may ask.
 */
public final class CallerAccess {

    /** For a client that shows nothing where it must. */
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
     * What the caller has shown.
     *
     * @param clientId as Kafka clients have one, for quotas; empty without one
     * @param scope null unless it was a token that is good for some records only
     */
    record Shown(
            Caller caller, String clientId, Credential credential, @Nullable TokenScope scope) {}

    CallerAccess(CallerRights rights, Shown shown) {
        this.rights = rights;
        this.shown = shown;
    }

    /** Of what the gateway does for itself. */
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

    /** What the caller's token is good for; null for all that the caller may do. */
    public @Nullable TokenScope scope() {
        return shown.scope();
    }

    /** The same caller under a client id, for quotas. */
    public CallerAccess withClientId(String clientId) {
        Shown by = shown;
        return new CallerAccess(
                rights, new Shown(by.caller(), clientId, by.credential(), by.scope()));
    }

    /** The same user, whatever he has shown: for what is shared by all of his connections. */
    public CallerAccess lasting() {
        Shown by = shown;
        return new CallerAccess(
                rights, new Shown(by.caller(), by.clientId(), Credential.LASTING, by.scope()));
    }

    /** Whether nothing has been shown where something must be. */
    public boolean isMissing() {
        return shown.credential() == Credential.MISSING;
    }

    /**
     * Takes over what the caller has shown later, on the same socket.
     *
     * @return false when it is for another user, or for other records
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

    /** What the caller may do now, as long as {@link #end} has nothing to say. */
    public Access now() {
        Shown by = shown;
        if (by.credential() == Credential.MISSING) {
            return new NoAccess(by.caller());
        }
        Access all = rights.now(by.caller());
        if (by.scope() == null) {
            return all;
        }
        // The same object as long as nothing changes, so that answers can be remembered.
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

    /** Whether there are rules at all, and not everybody may do everything. */
    public boolean areAclsOn() {
        return rights.rules().settings().areAclsOn();
    }

    /** Why the caller is not or no longer signed in, or null. */
    public @Nullable Rejected end() {
        Shown by = shown;
        if (rights.holds(by.credential())) {
            return null;
        }
        return new Rejected(Rejection.SASL_AUTHENTICATION_FAILED, whyEnded(by));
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

    /** Why the caller may not do that now, or null. */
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

    /** As {@link #objection}, for the cluster itself. */
    public @Nullable Rejected objectionOnCluster(Operation operation) {
        return objection(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    /** Why the caller may not write a record with that key now, beside the right to write. */
    public @Nullable Rejected objectionToRecord(byte @Nullable [] key) {
        TokenScope scope = shown.scope();
        return scope == null ? null : rights.objection(scope, key);
    }

    /**
     * Why the caller may not access records with that key, apart from its topic's ACLs, or null.
     */
    public @Nullable Rejected objectionToKey(byte[] key) {
        TokenScope scope = shown.scope();
        return scope == null || scope.hasKey(key) ? null : Refusals.ofKey(scope, "accesses");
    }

    /** Whether there is a limit to what the caller may use of it. */
    public boolean hasQuota(QuotaKey key) {
        return rights.hasQuotas()
                && rights.hasQuota(shown.caller().principal(), shown.clientId(), key);
    }

    /** Why the caller has to wait, or null. */
    public @Nullable Rejected overQuota(QuotaKey key) {
        long waitMs = waitMs(key);
        return waitMs == 0 ? null : Refusals.overQuota(shown, key, waitMs);
    }

    /** For how long the caller has to wait; 0 when it has not used its quota up. */
    public long waitMs(QuotaKey key) {
        return rights.use(shown.caller().principal(), shown.clientId(), key, 0);
    }

    /** Counts what the caller has used. */
    public void uses(QuotaKey key, long amount) {
        rights.use(shown.caller().principal(), shown.clientId(), key, amount);
    }

    /** Whether the caller is a client that was not asked. */
    static boolean isAnonymous(Shown by) {
        return by.caller().principal().equals(Principal.ANONYMOUS);
    }
}

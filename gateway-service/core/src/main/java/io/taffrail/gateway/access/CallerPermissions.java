package io.taffrail.gateway.access;

import io.taffrail.gateway.access.CallerAccess.Identity;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.CachedAccess;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.QuotaLimit;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.access.ClientQuotas;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates each caller's permissions under the current rules. Results are cached until the rules
 * change, since an HTTP client sends many requests and each one is checked.
 */
public final class CallerPermissions {

    /** Callers beyond this number are not cached. */
    private static final int CACHED_MAX = 10_000;

    /** Kafka measures a rate over this many seconds. */
    private static final int QUOTA_WINDOW_S = 10;

    private final ClientQuotas quotas;
    private final Supplier<AccessRules> rules;
    private final Supplier<AccessImage> users;
    private final Clock clock;
    private volatile Cache cache;

    /** The cached permissions for one set of rules. */
    private record Cache(AccessRules rules, ConcurrentHashMap<Caller, Access> byCaller) {
        Cache(AccessRules rules) {
            this(rules, new ConcurrentHashMap<>());
        }
    }

    /**
     * @param users this node's current view of the cluster's users
     */
    public CallerPermissions(
            Supplier<AccessRules> rules, Supplier<AccessImage> users, Clock clock) {
        this.rules = rules;
        this.users = users;
        this.clock = clock;
        this.quotas = new ClientQuotas(users);
        this.cache = new Cache(rules.get());
    }

    /** For a caller that does not have to authenticate. */
    public CallerAccess anonymous(String host) {
        return of(Caller.anonymous(host), Credential.LASTING, null);
    }

    /**
     * @param scope null unless the credential is restricted to some records
     */
    public CallerAccess of(Caller caller, Credential credential, @Nullable TokenScope scope) {
        return new CallerAccess(this, new Identity(caller, "", credential, scope));
    }

    /** This node's current rules. */
    public AccessRules rules() {
        return rules.get();
    }

    Access now(Caller caller) {
        AccessRules present = rules.get();
        Cache known = cache;
        if (known.rules() != present) {
            known = new Cache(present);
            cache = known;
        }
        Access access = known.byCaller().get(caller);
        if (access == null) {
            access = CachedAccess.of(present.of(caller));
            if (known.byCaller().size() < CACHED_MAX) {
                known.byCaller().put(caller, access);
            }
        }
        return access;
    }

    /** Whether there are quotas, so that client ids matter. */
    public boolean hasQuotas() {
        return !users.get().quotas().isEmpty();
    }

    boolean hasQuota(Principal user, String clientId, QuotaKey key) {
        return users.get().limit(user.name(), clientId, key) != null;
    }

    /** Records the amount, and returns how many milliseconds the user must wait. */
    long use(Principal user, String clientId, QuotaKey key, long amount) {
        QuotaLimit limit = users.get().limit(user.name(), clientId, key);
        return limit == null
                ? 0
                : quotas.spend(
                        List.of(key, limit.sharers()),
                        limit.value(),
                        QUOTA_WINDOW_S,
                        amount,
                        clock.stopwatchMs());
    }

    /**
     * Returns a rejection if the token does not currently allow writing a record with that key, or
     * else null.
     */
    @Nullable Rejection rejection(TokenScope scope, byte @Nullable [] key) {
        if (!scope.hasKey(key)) {
            return AccessErrors.ofKey(scope, "writes");
        }
        if (scope.recordsPerS() == 0) {
            return null;
        }
        long nowMs = clock.stopwatchMs();
        long waitMs = quotas.spend(scope.id(), scope.recordsPerS(), 1, 0, nowMs);
        if (waitMs > 0) {
            return AccessErrors.tooFast(scope, waitMs);
        }
        quotas.spend(scope.id(), scope.recordsPerS(), 1, 1, nowMs);
        return null;
    }

    boolean hasExpired(Credential credential) {
        return clock.nowMs() >= credential.expiresMs();
    }

    boolean isValid(Credential credential) {
        return credential.isValid(users.get(), clock.nowMs());
    }
}

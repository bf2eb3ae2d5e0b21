package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.access.QuotaEntity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Manages users, credentials, ACLs and quotas. A change completes when the controllers have
 * committed it; each node's metadata shows it shortly afterwards.
 */
public interface AccessAdmin {

    /** The ACLs that match the filter. Fails with SECURITY_DISABLED if there is no authorizer. */
    CompletableFuture<CallResult<List<Acl>>> acls(AclFilter filter);

    /**
     * Adds ACLs, and leaves existing ones unchanged. If some cannot be added, the others still are,
     * and the first error is returned.
     */
    CompletableFuture<CallResult<Done>> addAcls(List<Acl> acls);

    /**
     * Removes all ACLs that match the filter.
     *
     * @return the removed ACLs
     */
    CompletableFuture<CallResult<List<Acl>>> removeAcls(AclFilter filter);

    /** The users that have a password, ordered by name. */
    CompletableFuture<CallResult<List<User>>> users();

    /** Sets or replaces a user's password for every SCRAM mechanism. */
    CompletableFuture<CallResult<Done>> setPassword(String user, String password);

    /** All quotas, with their values under Kafka's names. */
    CompletableFuture<CallResult<Map<QuotaEntity, Map<String, Double>>>> quotas();

    /**
     * Sets the given quotas and leaves the others unchanged.
     *
     * @param values by Kafka's names, such as {@code producer_byte_rate}; a null value removes the
     *     quota
     */
    CompletableFuture<CallResult<Done>> setQuotas(
            QuotaEntity entity, Map<String, @Nullable Double> values, boolean validateOnly);

    default CompletableFuture<CallResult<Done>> setQuotas(
            QuotaEntity entity, Map<String, @Nullable Double> values) {
        return setQuotas(entity, values, false);
    }

    /** The API keys of one user, or of all users. Secrets are not stored, and so not included. */
    CompletableFuture<CallResult<List<ApiKey>>> keys(@Nullable String user);

    /**
     * Creates a key with which programs authenticate as that user.
     *
     * @param expiresMs {@link ApiKey#NEVER}, or when it expires
     * @param origin the credential that the key is derived from
     * @return the key, which cannot be shown again
     */
    CompletableFuture<CallResult<KeyText>> createKey(
            String user, long expiresMs, String label, Origin origin);

    /** Only for a caller that the gateway has already authorized and given unlimited access. */
    CompletableFuture<CallResult<Done>> change(AccessChange change);

    /** Revokes a key. Fails with RESOURCE_NOT_FOUND if no key has that id. */
    CompletableFuture<CallResult<Done>> deleteKey(String id);

    /**
     * @param mechanisms the mechanisms that the user can authenticate with, such as {@code
     *     SCRAM-SHA-256}
     */
    record User(String name, List<String> mechanisms) {
        public User {
            mechanisms = List.copyOf(mechanisms);
        }
    }
}

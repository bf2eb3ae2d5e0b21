package io.taffrail.gateway.link;

import io.taffrail.gateway.link.ClusterAdmin.Done;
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
 * Users and what they may do. A change is done when the controllers have agreed on it; the metadata
 * of each node has it a moment later.
 */
public interface AccessAdmin {

    /** The ACLs that the filter selects; refused with SECURITY_DISABLED without an authorizer. */
    CompletableFuture<Answer<List<Acl>>> acls(AclFilter filter);

    /**
     * Adds ACLs; those that are there already stay as they are. Refused for the first that cannot
     * be added, and then the others have been.
     */
    CompletableFuture<Answer<Done>> addAcls(List<Acl> acls);

    /**
     * Removes all ACLs that the filter selects.
     *
     * @return those that are gone
     */
    CompletableFuture<Answer<List<Acl>>> removeAcls(AclFilter filter);

    /** Who has a password, by name. */
    CompletableFuture<Answer<List<User>>> users();

    /** Gives a user a password, who needs not have had one, for every mechanism of SCRAM. */
    CompletableFuture<Answer<Done>> setPassword(String user, String password);

    /** Refused with RESOURCE_NOT_FOUND for a user who has none. */
    CompletableFuture<Answer<Done>> deletePassword(String user);

    /** All quotas, with their values under Kafka's names. */
    CompletableFuture<Answer<Map<QuotaEntity, Map<String, Double>>>> quotas();

    /**
     * Sets some quotas, and leaves the others.
     *
     * @param values under Kafka's names, such as {@code producer_byte_rate}; null takes one away
     */
    CompletableFuture<Answer<Done>> setQuotas(
            QuotaEntity entity, Map<String, @Nullable Double> values, boolean validateOnly);

    default CompletableFuture<Answer<Done>> setQuotas(
            QuotaEntity entity, Map<String, @Nullable Double> values) {
        return setQuotas(entity, values, false);
    }

    /** The API keys of a user, or of all; without their secrets, which no one has. */
    CompletableFuture<Answer<List<ApiKey>>> keys(@Nullable String user);

    /**
     * Creates a key with which programs authenticate as that user.
     *
     * @param expiresMs {@link ApiKey#NEVER}, or when it expires
     * @param origin with the label, stored only from level 6 on
     * @return the key, which cannot be shown again
     */
    CompletableFuture<Answer<KeyText>> createKey(
            String user, long expiresMs, String label, Origin origin);

    /** Only for a caller whom the gateway has authorized itself, and given unlimited access. */
    CompletableFuture<Answer<Done>> change(AccessChange change);

    /** Withdraws a key; refused with RESOURCE_NOT_FOUND when there is none of that id. */
    CompletableFuture<Answer<Done>> deleteKey(String id);

    /**
     * @param mechanisms by which the user can sign in, such as {@code SCRAM-SHA-256}
     */
    record User(String name, List<String> mechanisms) {
        public User {
            mechanisms = List.copyOf(mechanisms);
        }
    }
}

package io.taffrail.gateway.rest.v3;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.rest.v3.Resources.Metadata;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Users and what they may do. ACLs are as Confluent has them; the others have no model there, and
 * follow its form.
 */
final class AccessResources {

    private AccessResources() {}

    /** Who may do what with which resources. */
    record AclResource(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("resource_type") @Nullable String resourceType,
            @JsonProperty("resource_name") @Nullable String resourceName,
            @JsonProperty("pattern_type") @Nullable String patternType,
            @Nullable String principal,
            @Nullable String host,
            @Nullable String operation,
            @Nullable String permission) {}

    /** Those that were removed. */
    record AclList(List<AclResource> data) {}

    /**
     * A user who has a password.
     *
     * @param mechanisms of SCRAM, by which the user can sign in
     */
    record User(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("user_name") String userName,
            List<String> mechanisms) {}

    /**
     * A key by which programs sign in as a user.
     *
     * @param key the key itself, in the answer that makes it; null later, since no one has it
     * @param expiresAt null when it does not end
     */
    record ApiKey(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            String id,
            @JsonProperty("user_name") String userName,
            @Nullable String key,
            @JsonProperty("expires_at") @Nullable String expiresAt,
            String label,
            @JsonProperty("created_at") String createdAt,
            @JsonProperty("last_used_at") @Nullable String lastUsedAt,
            @JsonProperty("derived_from") @Nullable String derivedFrom) {}

    /** A group whose members are managed here. ACLs name it as {@code Group:NAME}. */
    record UserGroup(
            String kind,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("group_name") String groupName,
            List<String> members) {}

    /**
     * How much a user may use, under Kafka's names.
     *
     * @param user null when it does not matter, {@code <default>} for all without a quota of their
     *     own; the same for the others
     */
    record Quota(
            String kind,
            @JsonProperty("cluster_id") String clusterId,
            @Nullable String user,
            @JsonProperty("client_id") @Nullable String clientId,
            @Nullable String ip,
            Map<String, Double> quotas) {}
}

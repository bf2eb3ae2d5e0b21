package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.admin.Resources.Metadata;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The resources for users and permissions. ACLs match Confluent's API. The others have no
 * counterpart there, and follow its conventions.
 */
final class AccessResources {

    private AccessResources() {}

    /** An ACL. */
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

    /** The deleted ACLs. */
    record AclList(List<AclResource> data) {}

    /**
     * A user who has a password.
     *
     * @param mechanisms the SCRAM mechanisms with which the user can authenticate
     */
    record User(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("user_name") String userName,
            List<String> mechanisms) {}

    /**
     * A key with which programs authenticate as a user.
     *
     * @param key the secret, only in the response that creates the key; null afterwards, because it
     *     is not stored
     * @param expiresAt null if it never expires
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
     * A quota, with Kafka's quota names.
     *
     * @param user null if the quota does not depend on the user, or {@code <default>} for all users
     *     without their own quota; likewise for the client id and IP address
     */
    record Quota(
            String kind,
            @JsonProperty("cluster_id") String clusterId,
            @Nullable String user,
            @JsonProperty("client_id") @Nullable String clientId,
            @Nullable String ip,
            Map<String, Double> quotas) {}
}

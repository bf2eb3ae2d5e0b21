package io.taffrail.copy.kafka;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * The ACLs and quotas of a cluster, through public APIs. Each request is sent once. A retriable
 * error is an {@link IOException}.
 */
public final class AccessControl {

    private static final int ACLS_AT_ONCE = 500;

    private final PublicCluster cluster;

    /** An ACL, with the codes of Kafka's protocol. */
    public record Acl(
            byte resourceType,
            String resource,
            byte patternType,
            String principal,
            String host,
            byte operation,
            byte permission) {

        public boolean allows() {
            return permission == AclPermissionType.ALLOW.code();
        }

        public boolean allowsOnTopic(String topic) {
            return allows() && appliesTo(topic);
        }

        public boolean isOnCluster() {
            return resourceType == ResourceType.CLUSTER.code();
        }

        public boolean isOnTopics() {
            return resourceType == ResourceType.TOPIC.code();
        }

        public boolean appliesTo(String topic) {
            return isOnTopics()
                    && (patternType == PatternType.PREFIXED.code()
                            ? topic.startsWith(resource)
                            : resource.equals("*") || resource.equals(topic));
        }

        @Override
        public String toString() {
            return "%s %s %s on %s %s%s from %s"
                    .formatted(
                            AclPermissionType.fromCode(permission),
                            principal,
                            AclOperation.fromCode(operation),
                            ResourceType.fromCode(resourceType),
                            resource,
                            patternType == PatternType.PREFIXED.code() ? "*" : "",
                            host);
        }
    }

    /**
     * @param entity the name for each entity type, or null for its default
     */
    public record Quota(SortedMap<String, @Nullable String> entity, String key) {

        @Override
        public String toString() {
            return entity.entrySet().stream()
                    .map(each ->
                            each.getKey()
                                    + " "
                                    + (each.getValue() == null ? "<default>" : each.getValue()))
                    .collect(Collectors.joining(", ", key + " of ", ""));
        }
    }

    public AccessControl(PublicCluster cluster) {
        this.cluster = cluster;
    }

    /** Null if the cluster has no authorizer. */
    public @Nullable Set<Acl> acls() throws IOException {
        var request =
                new DescribeAclsRequestData()
                        .setResourceTypeFilter(ResourceType.ANY.code())
                        .setResourceNameFilter(null)
                        .setPatternTypeFilter(PatternType.ANY.code())
                        .setPrincipalFilter(null)
                        .setHostFilter(null)
                        .setOperation(AclOperation.ANY.code())
                        .setPermissionType(AclPermissionType.ANY.code());
        var response = cluster.send(cluster.anyNode(), request, 3, DescribeAclsResponseData.class);
        if (response.errorCode() == Errors.SECURITY_DISABLED.code()) {
            return null;
        }
        Router.check(response.errorCode(), response.errorMessage());
        Set<Acl> acls = new LinkedHashSet<>();
        for (var resource : response.resources()) {
            for (var each : resource.acls()) {
                acls.add(
                        new Acl(
                                resource.resourceType(),
                                resource.resourceName(),
                                resource.patternType(),
                                each.principal(),
                                each.host(),
                                each.operation(),
                                each.permissionType()));
            }
        }
        return acls;
    }

    /** Returns those that were rejected, with the reasons. */
    public Map<Acl, String> add(List<Acl> acls) throws IOException {
        Map<Acl, String> rejected = new LinkedHashMap<>();
        for (List<Acl> some : acls.stream().gather(Gatherers.windowFixed(ACLS_AT_ONCE)).toList()) {
            var request = new CreateAclsRequestData();
            for (Acl acl : some) {
                request.creations()
                        .add(
                                new AclCreation()
                                        .setResourceType(acl.resourceType())
                                        .setResourceName(acl.resource())
                                        .setResourcePatternType(acl.patternType())
                                        .setPrincipal(acl.principal())
                                        .setHost(acl.host())
                                        .setOperation(acl.operation())
                                        .setPermissionType(acl.permission()));
            }
            var results =
                    cluster.send(cluster.anyNode(), request, 3, CreateAclsResponseData.class)
                            .results();
            for (int i = 0; i < results.size(); i++) {
                String why =
                        Router.rejection(results.get(i).errorCode(), results.get(i).errorMessage());
                if (why != null) {
                    rejected.put(some.get(i), why);
                }
            }
        }
        return rejected;
    }

    public void remove(Acl acl) throws IOException {
        var filter =
                new DeleteAclsFilter()
                        .setResourceTypeFilter(acl.resourceType())
                        .setResourceNameFilter(acl.resource())
                        .setPatternTypeFilter(acl.patternType())
                        .setPrincipalFilter(acl.principal())
                        .setHostFilter(acl.host())
                        .setOperation(acl.operation())
                        .setPermissionType(acl.permission());
        var request = new DeleteAclsRequestData().setFilters(List.of(filter));
        var result =
                cluster.send(cluster.anyNode(), request, 3, DeleteAclsResponseData.class)
                        .filterResults()
                        .getFirst();
        Router.check(result.errorCode(), result.errorMessage());
    }

    public Map<Quota, Double> quotas() throws IOException {
        var response =
                cluster.send(
                        cluster.anyNode(),
                        new DescribeClientQuotasRequestData(),
                        1,
                        DescribeClientQuotasResponseData.class);
        Router.check(response.errorCode(), response.errorMessage());
        Map<Quota, Double> quotas = new LinkedHashMap<>();
        for (var entry : response.entries()) {
            SortedMap<String, @Nullable String> entity = new TreeMap<>();
            entry.entity().forEach(each -> entity.put(each.entityType(), each.entityName()));
            entry.values().forEach(each -> quotas.put(new Quota(entity, each.key()), each.value()));
        }
        return quotas;
    }

    /**
     * @param value null removes the quota
     * @return why it was rejected, or null
     */
    public @Nullable String set(Quota quota, @Nullable Double value) throws IOException {
        var entry = new AlterClientQuotasRequestData.EntryData();
        quota.entity()
                .forEach((type, name) ->
                        entry.entity()
                                .add(
                                        new AlterClientQuotasRequestData.EntityData()
                                                .setEntityType(type)
                                                .setEntityName(name)));
        entry.ops()
                .add(
                        new AlterClientQuotasRequestData.OpData()
                                .setKey(quota.key())
                                .setValue(value == null ? 0 : value)
                                .setRemove(value == null));
        var request = new AlterClientQuotasRequestData().setEntries(List.of(entry));
        var result =
                cluster.send(cluster.anyNode(), request, 1, AlterClientQuotasResponseData.class)
                        .entries()
                        .getFirst();
        return Router.rejection(result.errorCode(), result.errorMessage());
    }
}

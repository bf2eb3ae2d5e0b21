package io.taffrail.protocol.api;

import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.ResourcePattern;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;
import org.jspecify.annotations.Nullable;

/**
 * Converts ACLs to and from Kafka's messages. The codes are the same as in the kernel, plus 1 for
 * "any" in filters, 2 for deny and 3 for allow.
 */
public final class AclMessages {

    private static final byte ANY = 1;
    private static final byte DENY = 2;
    private static final byte ALLOW = 3;
    private static final byte LITERAL = 3;
    private static final byte PREFIXED = 4;

    private AclMessages() {}

    /**
     * @throws IllegalArgumentException naming the invalid field
     */
    public static Acl acl(AclCreation creation) {
        return acl(
                creation.resourceType(),
                creation.resourcePatternType(),
                creation.resourceName(),
                creation.principal(),
                creation.host(),
                creation.operation(),
                creation.permissionType());
    }

    public static Acl acl(DeleteAclsMatchingAcl deleted) {
        return acl(
                deleted.resourceType(),
                deleted.patternType(),
                deleted.resourceName(),
                deleted.principal(),
                deleted.host(),
                deleted.operation(),
                deleted.permissionType());
    }

    public static List<Acl> acls(List<DescribeAclsResource> resources) {
        var acls = new ArrayList<Acl>();
        for (DescribeAclsResource resource : resources) {
            for (AclDescription acl : resource.acls()) {
                acls.add(
                        acl(
                                resource.resourceType(),
                                resource.patternType(),
                                resource.resourceName(),
                                acl.principal(),
                                acl.host(),
                                acl.operation(),
                                acl.permissionType()));
            }
        }
        return acls;
    }

    private static Acl acl(
            byte kind,
            byte pattern,
            String name,
            String principal,
            String host,
            byte operation,
            byte permission) {
        if (pattern != LITERAL && pattern != PREFIXED) {
            throw new IllegalArgumentException(
                    "invalid pattern type %d: use %d (literal) or %d (prefixed)"
                            .formatted(pattern, LITERAL, PREFIXED));
        }
        if (permission != DENY && permission != ALLOW) {
            throw new IllegalArgumentException(
                    "invalid permission type %d: use %d (deny) or %d (allow)"
                            .formatted(permission, DENY, ALLOW));
        }
        return new Acl(
                new ResourcePattern(ResourceKind.of(kind), pattern == PREFIXED, name),
                Principal.parse(principal),
                host,
                Operation.of(operation),
                permission == ALLOW);
    }

    public static AclCreation creation(Acl acl) {
        return new AclCreation()
                .setResourceType((byte) acl.resource().kind().code())
                .setResourcePatternType(pattern(acl))
                .setResourceName(acl.resource().name())
                .setPrincipal(acl.principal().toString())
                .setHost(acl.host())
                .setOperation((byte) acl.operation().code())
                .setPermissionType(permission(acl));
    }

    public static DeleteAclsMatchingAcl deleted(Acl acl) {
        return new DeleteAclsMatchingAcl()
                .setErrorMessage(null)
                .setResourceType((byte) acl.resource().kind().code())
                .setPatternType(pattern(acl))
                .setResourceName(acl.resource().name())
                .setPrincipal(acl.principal().toString())
                .setHost(acl.host())
                .setOperation((byte) acl.operation().code())
                .setPermissionType(permission(acl));
    }

    /** Groups the ACLs by resource pattern. */
    static List<DescribeAclsResource> resources(List<Acl> acls) {
        Map<ResourcePattern, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (Acl acl : acls) {
            resources
                    .computeIfAbsent(
                            acl.resource(),
                            resource ->
                                    new DescribeAclsResource()
                                            .setResourceType((byte) resource.kind().code())
                                            .setPatternType(pattern(acl))
                                            .setResourceName(resource.name()))
                    .acls()
                    .add(
                            new AclDescription()
                                    .setPrincipal(acl.principal().toString())
                                    .setHost(acl.host())
                                    .setOperation((byte) acl.operation().code())
                                    .setPermissionType(permission(acl)));
        }
        return List.copyOf(resources.values());
    }

    private static byte pattern(Acl acl) {
        return acl.resource().isPrefix() ? PREFIXED : LITERAL;
    }

    private static byte permission(Acl acl) {
        return acl.isAllowed() ? ALLOW : DENY;
    }

    /**
     * @throws IllegalArgumentException naming the invalid field of the filter
     */
    public static AclFilter filter(DescribeAclsRequestData request) {
        return filter(
                request.resourceTypeFilter(),
                request.patternTypeFilter(),
                request.resourceNameFilter(),
                request.principalFilter(),
                request.hostFilter(),
                request.operation(),
                request.permissionType());
    }

    /**
     * @throws IllegalArgumentException naming the invalid field of the filter
     */
    public static AclFilter filter(DeleteAclsFilter filter) {
        return filter(
                filter.resourceTypeFilter(),
                filter.patternTypeFilter(),
                filter.resourceNameFilter(),
                filter.principalFilter(),
                filter.hostFilter(),
                filter.operation(),
                filter.permissionType());
    }

    private static AclFilter filter(
            byte kind,
            byte patterns,
            @Nullable String name,
            @Nullable String principal,
            @Nullable String host,
            byte operation,
            byte permission) {
        if (permission != ANY && permission != DENY && permission != ALLOW) {
            throw new IllegalArgumentException(
                    "invalid permission type %d: use %d (any), %d (deny) or %d (allow)"
                            .formatted(permission, ANY, DENY, ALLOW));
        }
        return new AclFilter(
                kind == ANY ? null : ResourceKind.of(kind),
                AclFilter.Patterns.of(patterns),
                name,
                principal == null ? null : Principal.parse(principal),
                host,
                operation == ANY ? null : Operation.of(operation),
                permission == ANY ? null : permission == ALLOW);
    }

    public static DescribeAclsRequestData describing(AclFilter filter) {
        return new DescribeAclsRequestData()
                .setResourceTypeFilter(kind(filter))
                .setPatternTypeFilter((byte) filter.patterns().code())
                .setResourceNameFilter(filter.name())
                .setPrincipalFilter(text(filter.principal()))
                .setHostFilter(filter.host())
                .setOperation(operation(filter))
                .setPermissionType(permission(filter));
    }

    public static DeleteAclsFilter deleting(AclFilter filter) {
        return new DeleteAclsFilter()
                .setResourceTypeFilter(kind(filter))
                .setPatternTypeFilter((byte) filter.patterns().code())
                .setResourceNameFilter(filter.name())
                .setPrincipalFilter(text(filter.principal()))
                .setHostFilter(filter.host())
                .setOperation(operation(filter))
                .setPermissionType(permission(filter));
    }

    private static byte kind(AclFilter filter) {
        return filter.kind() == null ? ANY : (byte) filter.kind().code();
    }

    private static byte operation(AclFilter filter) {
        return filter.operation() == null ? ANY : (byte) filter.operation().code();
    }

    private static byte permission(AclFilter filter) {
        return filter.isAllowed() == null ? ANY : filter.isAllowed() ? ALLOW : DENY;
    }

    private static @Nullable String text(@Nullable Principal principal) {
        return principal == null ? null : principal.toString();
    }
}

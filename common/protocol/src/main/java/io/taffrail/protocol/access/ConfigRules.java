package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.ALTER_CONFIGS;
import static io.taffrail.kernel.access.Operation.DESCRIBE_CONFIGS;

import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.DeadLetterRights;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes configuration requests. Topic and group configurations require a permission on that
 * resource; all others require one on the cluster.
 */
final class ConfigRules {

    private ConfigRules() {}

    /** The resource to authorize for a type of configuration, and the error if it is denied. */
    private record Need(ResourceKind kind, String name, Errors denial) {

        /** Null for an unknown resource type, which the handler rejects. */
        static @Nullable Need of(byte type, String name) {
            return switch (ConfigResource.Type.forId(type)) {
                case TOPIC -> new Need(ResourceKind.TOPIC, name, Errors.TOPIC_AUTHORIZATION_FAILED);
                case GROUP -> new Need(ResourceKind.GROUP, name, Errors.GROUP_AUTHORIZATION_FAILED);
                case BROKER, BROKER_LOGGER, CLIENT_METRICS ->
                        new Need(
                                ResourceKind.CLUSTER,
                                ResourceKind.CLUSTER_NAME,
                                Errors.CLUSTER_AUTHORIZATION_FAILED);
                case UNKNOWN -> null;
            };
        }
    }

    private static boolean isAllowed(Asked asked, Operation operation, byte type, String name) {
        Need need = Need.of(type, name);
        return need == null || asked.allows(operation, need.kind(), need.name());
    }

    private record Denial(short code, String message) {
        static Denial of(Asked asked, Operation operation, byte type, String name) {
            Need need = Need.of(type, name);
            return need == null
                    ? new Denial(Errors.INVALID_REQUEST.code(), "")
                    : new Denial(
                            need.denial().code(), asked.lack(operation, need.kind(), need.name()));
        }
    }

    static Ruling describe(Asked asked) {
        var request = asked.request(DescribeConfigsRequestData.class);
        Split<DescribeConfigsResource> resources =
                Split.of(
                        request.resources(),
                        resource ->
                                isAllowed(
                                        asked,
                                        DESCRIBE_CONFIGS,
                                        resource.resourceType(),
                                        resource.resourceName()));
        if (resources == null) {
            return Ruling.PASSED;
        }
        request.setResources(resources.allowed());
        return Ruling.amended(
                resources.isAnythingLeft(),
                DescribeConfigsResponseData.class,
                new DescribeConfigsResponseData(),
                response -> {
                    var all = new ArrayList<>(response.results());
                    resources.refused().forEach(resource -> all.add(denied(asked, resource)));
                    return response.setResults(all);
                });
    }

    private static DescribeConfigsResult denied(Asked asked, DescribeConfigsResource resource) {
        Denial denial =
                Denial.of(
                        asked, DESCRIBE_CONFIGS, resource.resourceType(), resource.resourceName());
        return new DescribeConfigsResult()
                .setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName())
                .setErrorCode(denial.code())
                .setErrorMessage(denial.message());
    }

    private static @Nullable Denial denial(
            Asked asked, AlterConfigsRequestData.AlterConfigsResource resource) {
        Map<String, @Nullable String> changes = new HashMap<>();
        resource.configs().forEach(each -> changes.put(each.name(), each.value()));
        return denial(asked, resource.resourceType(), resource.resourceName(), changes);
    }

    private static @Nullable Denial denial(
            Asked asked, IncrementalAlterConfigsRequestData.AlterConfigsResource resource) {
        Map<String, @Nullable String> changes = new HashMap<>();
        resource.configs()
                .forEach(each ->
                        changes.put(
                                each.name(),
                                each.configOperation() == AlterConfigOp.OpType.DELETE.id()
                                        ? null
                                        : each.value()));
        return denial(asked, resource.resourceType(), resource.resourceName(), changes);
    }

    private static @Nullable Denial denial(
            Asked asked, byte type, String name, Map<String, @Nullable String> changes) {
        if (!isAllowed(asked, ALTER_CONFIGS, type, name)) {
            return Denial.of(asked, ALTER_CONFIGS, type, name);
        }
        String written =
                type == ConfigResource.Type.GROUP.id()
                        ? DeadLetterRights.writtenAfter(asked.image(), name, changes)
                        : null;
        return written == null || asked.allowsTopic(Operation.WRITE, written)
                ? null
                : Denial.of(asked, Operation.WRITE, ConfigResource.Type.TOPIC.id(), written);
    }

    static Ruling alter(Asked asked) {
        var request = asked.request(AlterConfigsRequestData.class);
        Map<Object, Denial> denials = new IdentityHashMap<>();
        Split<AlterConfigsRequestData.AlterConfigsResource> resources =
                Split.of(
                        request.resources(),
                        resource ->
                                denials.computeIfAbsent(resource, _ -> denial(asked, resource))
                                        == null);
        if (resources == null) {
            return Ruling.PASSED;
        }
        resources.takeOutOf(request.resources());
        return Ruling.amended(
                resources.isAnythingLeft(),
                AlterConfigsResponseData.class,
                new AlterConfigsResponseData(),
                response -> {
                    List<AlterConfigsResponseData.AlterConfigsResourceResponse> all =
                            new ArrayList<>(response.responses());
                    for (var resource : resources.refused()) {
                        byte type = resource.resourceType();
                        String name = resource.resourceName();
                        Denial denial = Objects.requireNonNull(denials.get(resource));
                        all.add(
                                new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                        .setResourceType(type)
                                        .setResourceName(name)
                                        .setErrorCode(denial.code())
                                        .setErrorMessage(denial.message()));
                    }
                    return response.setResponses(all);
                });
    }

    static Ruling alterIncrementally(Asked asked) {
        var request = asked.request(IncrementalAlterConfigsRequestData.class);
        Map<Object, Denial> denials = new IdentityHashMap<>();
        Split<IncrementalAlterConfigsRequestData.AlterConfigsResource> resources =
                Split.of(
                        request.resources(),
                        resource ->
                                denials.computeIfAbsent(resource, _ -> denial(asked, resource))
                                        == null);
        if (resources == null) {
            return Ruling.PASSED;
        }
        resources.takeOutOf(request.resources());
        return Ruling.amended(
                resources.isAnythingLeft(),
                IncrementalAlterConfigsResponseData.class,
                new IncrementalAlterConfigsResponseData(),
                response -> {
                    List<IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse> all =
                            new ArrayList<>(response.responses());
                    for (var resource : resources.refused()) {
                        byte type = resource.resourceType();
                        String name = resource.resourceName();
                        Denial denial = Objects.requireNonNull(denials.get(resource));
                        all.add(
                                new IncrementalAlterConfigsResponseData
                                                .AlterConfigsResourceResponse()
                                        .setResourceType(type)
                                        .setResourceName(name)
                                        .setErrorCode(denial.code())
                                        .setErrorMessage(denial.message()));
                    }
                    return response.setResponses(all);
                });
    }
}

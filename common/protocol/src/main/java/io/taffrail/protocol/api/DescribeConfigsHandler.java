package io.taffrail.protocol.api;

import static io.taffrail.kernel.metadata.ConfigResource.group;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.config.ConfigSource;
import io.taffrail.kernel.config.ConfigType;
import io.taffrail.kernel.config.ConfigValue;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** DescribeConfigs 1–4 (KIP-133, KIP-226 synonyms, KIP-569 types and documentation). */
public final class DescribeConfigsHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.DESCRIBE_CONFIGS, 1, 4);

    private final int nodeId;
    private final Supplier<MetadataImage> images;
    private final Function<MetadataImage, EffectiveConfigs> configs;

    public DescribeConfigsHandler(
            int nodeId,
            Supplier<MetadataImage> images,
            Function<MetadataImage, EffectiveConfigs> configs) {
        this.nodeId = nodeId;
        this.images = images;
        this.configs = configs;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DescribeConfigsRequestData.class);
        MetadataImage image = images.get();
        var response = new DescribeConfigsResponseData();
        // Most resources have the same values. Sharing them keeps each within its reservation.
        Map<DescribeConfigsResourceResult, DescribeConfigsResourceResult> shared = new HashMap<>();
        List<DescribeConfigsResourceResult> groupDefaults = null;
        for (DescribeConfigsResource resource : request.resources()) {
            boolean isDefaultGroup = isGroupWithDefaults(resource, image);
            if (isDefaultGroup && groupDefaults != null) {
                response.results()
                        .add(resultFor(resource).setConfigs(new ArrayList<>(groupDefaults)));
                continue;
            }
            DescribeConfigsResult result = describe(request, resource, image);
            result.configs().replaceAll(entry -> shared.computeIfAbsent(entry, first -> first));
            response.results().add(result);
            if (isDefaultGroup) {
                groupDefaults = result.configs();
            }
        }
        exchange.respond(response);
    }

    /** Any name is a group, so a small request can list thousands that have the same response. */
    private static boolean isGroupWithDefaults(
            DescribeConfigsResource resource, MetadataImage image) {
        return resource.resourceType() == ConfigResource.Type.GROUP.id()
                && resource.configurationKeys() == null
                && image.configs(group(resource.resourceName())).isEmpty();
    }

    private static DescribeConfigsResult resultFor(DescribeConfigsResource resource) {
        return new DescribeConfigsResult()
                .setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName());
    }

    private DescribeConfigsResult describe(
            DescribeConfigsRequestData request,
            DescribeConfigsResource resource,
            MetadataImage image) {
        DescribeConfigsResult result = resultFor(resource);
        return switch (ConfigResource.Type.forId(resource.resourceType())) {
            case TOPIC -> describeTopic(request, resource, image, result);
            case BROKER -> describeBroker(request, resource, image, result);
            case GROUP -> describeGroup(request, resource, image, result);
            // Client telemetry is not supported, so no subscription has a configuration.
            case CLIENT_METRICS -> result;
            case BROKER_LOGGER, UNKNOWN ->
                    reject(
                            result,
                            Errors.INVALID_REQUEST,
                            "configs of resource type "
                                    + resource.resourceType()
                                    + " are not supported");
        };
    }

    private DescribeConfigsResult describeTopic(
            DescribeConfigsRequestData request,
            DescribeConfigsResource resource,
            MetadataImage image,
            DescribeConfigsResult result) {
        String topic = resource.resourceName();
        if (image.topic(topic) == null) {
            return reject(
                    result,
                    Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic '" + topic + "' does not exist");
        }
        EffectiveConfigs effective = configs.apply(image);
        for (ConfigKey key : TopicConfigs.all().keys()) {
            if (isRequested(resource, key)) {
                result.configs().add(entry(request, effective.topicValue(topic, key)));
            }
        }
        return result;
    }

    /** A group that does not exist also has a configuration, which can be set in advance. */
    private DescribeConfigsResult describeGroup(
            DescribeConfigsRequestData request,
            DescribeConfigsResource resource,
            MetadataImage image,
            DescribeConfigsResult result) {
        EffectiveConfigs effective = configs.apply(image);
        for (ConfigKey key : GroupConfigs.all().keys()) {
            if (isRequested(resource, key)) {
                ConfigValue value = effective.groupValue(resource.resourceName(), key);
                result.configs().add(entry(request, value));
            }
        }
        return result;
    }

    private DescribeConfigsResult describeBroker(
            DescribeConfigsRequestData request,
            DescribeConfigsResource resource,
            MetadataImage image,
            DescribeConfigsResult result) {
        String broker = resource.resourceName();
        boolean isThisNode = broker.equals(Integer.toString(nodeId));
        if (!isThisNode && !broker.isEmpty()) {
            return reject(
                    result,
                    Errors.INVALID_REQUEST,
                    "the request is for broker " + broker + ", but this is broker " + nodeId);
        }
        EffectiveConfigs effective = configs.apply(image);
        for (ConfigKey key : BrokerConfigs.all().keys()) {
            boolean isClusterWide =
                    effective.brokerValue(key.name()).candidates().stream()
                            .anyMatch(each -> each.source() == ConfigSource.DYNAMIC_ALL_BROKERS);
            if (isRequested(resource, key) && (isThisNode || isClusterWide)) {

                result.configs().add(brokerEntry(request, effective, key, isThisNode));
            }
        }
        return result;
    }

    /**
     * As in Kafka, a name has only the value that was set under it, and of several synonyms only
     * the weakest has a default. The synonyms of an entry start with its own value.
     */
    private static DescribeConfigsResourceResult brokerEntry(
            DescribeConfigsRequestData request,
            EffectiveConfigs effective,
            ConfigKey key,
            boolean isOfBroker) {
        List<ConfigValue.Candidate> candidates =
                effective.describedCandidates(key.name()).stream()
                        .filter(each ->
                                isOfBroker || each.source() == ConfigSource.DYNAMIC_ALL_BROKERS)
                        .dropWhile(each -> !each.name().equals(key.name()))
                        .toList();
        return entry(request, key, candidates, ConfigValue.Candidate::value);
    }

    private static boolean isRequested(DescribeConfigsResource resource, ConfigKey key) {
        @Nullable Collection<String> names = resource.configurationKeys();
        return names == null || names.isEmpty() || names.contains(key.name());
    }

    private static DescribeConfigsResult reject(
            DescribeConfigsResult result, Errors error, String message) {
        return result.setErrorCode(error.code()).setErrorMessage(message);
    }

    private static DescribeConfigsResourceResult entry(
            DescribeConfigsRequestData request, ConfigValue value) {
        return entry(request, value.key(), value.candidates(), BrokerConfigs::inOwnUnit);
    }

    /**
     * @param ofSynonym a synonym's value in its own unit, as Kafka reports it
     */
    private static DescribeConfigsResourceResult entry(
            DescribeConfigsRequestData request,
            ConfigKey key,
            List<ConfigValue.Candidate> candidates,
            Function<ConfigValue.Candidate, String> ofSynonym) {
        ConfigValue.Candidate first = candidates.isEmpty() ? null : candidates.getFirst();
        var entry =
                new DescribeConfigsResourceResult()
                        .setName(key.name())
                        .setValue(first == null || key.isSecret() ? null : first.value())
                        .setIsSensitive(key.isSecret())
                        .setReadOnly(!key.use().isChangeable())
                        .setConfigSource(
                                wireSource(first == null ? ConfigSource.DEFAULT : first.source()))
                        .setConfigType(wireType(key.type()))
                        .setDocumentation(
                                request.includeDocumentation() ? key.documentation() : null);
        if (request.includeSynonyms() && !key.isSecret()) {
            for (ConfigValue.Candidate each : candidates) {
                entry.synonyms()
                        .add(
                                new DescribeConfigsSynonym()
                                        .setName(each.name())
                                        .setValue(ofSynonym.apply(each))
                                        .setSource(wireSource(each.source())));
            }
        }
        return entry;
    }

    /** The config source codes of KIP-226. */
    private static byte wireSource(ConfigSource source) {
        return switch (source) {
            case TOPIC_OVERRIDE -> 1;
            case GROUP_OVERRIDE -> 8;
            case DYNAMIC_BROKER -> 2;
            case DYNAMIC_ALL_BROKERS -> 3;
            case STATIC_BROKER -> 4;
            case DEFAULT -> 5;
        };
    }

    /** The config type codes of KIP-569. */
    private static byte wireType(ConfigType type) {
        return switch (type) {
            case BOOLEAN -> 1;
            case STRING -> 2;
            case INT -> 3;
            case SHORT -> 4;
            case LONG -> 5;
            case DOUBLE -> 6;
            case LIST -> 7;
            case PASSWORD -> 9;
        };
    }
}

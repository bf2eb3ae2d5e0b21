package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.BrokerSetting;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigSource;
import io.taffrail.kernel.config.ConfigValue.Candidate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;

/** Builds and reads a DescribeConfigs request for a broker's own settings. */
final class DescribedConfigs {

    private DescribedConfigs() {}

    static DescribeConfigsRequestData request(int brokerId) {
        var broker =
                new DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName(Integer.toString(brokerId))
                        .setConfigurationKeys(null);
        return new DescribeConfigsRequestData()
                .setIncludeSynonyms(true)
                .setResources(List.of(broker));
    }

    static CallResult<List<BrokerSetting>> read(
            DescribeConfigsResponseData response, int brokerId) {
        var result = response.results().getFirst();
        if (CallErrors.isError(result.errorCode())) {
            return CallErrors.of(result.errorCode(), result.errorMessage(), "broker " + brokerId);
        }
        Map<String, List<Candidate>> own = new HashMap<>();
        result.configs().forEach(entry -> own.put(entry.name(), ownValues(entry)));
        return CallResult.of(
                result.configs().stream()
                        .map(entry ->
                                new BrokerSetting(
                                        entry.name(),
                                        entry.readOnly(),
                                        entry.isSensitive(),
                                        combine(entry.name(), own)))
                        .toList());
    }

    private static List<Candidate> ownValues(DescribeConfigsResourceResult entry) {
        return entry.synonyms().stream()
                .filter(each -> each.value() != null && each.name().equals(entry.name()))
                .map(each -> new Candidate(each.name(), each.value(), source(each.source())))
                .toList();
    }

    /** An entry omits the synonyms that override it, so they are taken from their own entries. */
    private static List<Candidate> combine(String name, Map<String, List<Candidate>> own) {
        return BrokerConfigs.synonymsOf(name).stream()
                .flatMap(each -> own.getOrDefault(each.name(), List.of()).stream())
                .sorted(Comparator.comparing(Candidate::source))
                .toList();
    }

    /** The source ids of KIP-226. An unknown source is treated as not dynamic. */
    private static ConfigSource source(byte number) {
        return switch (number) {
            case 2 -> ConfigSource.DYNAMIC_BROKER;
            case 3 -> ConfigSource.DYNAMIC_ALL_BROKERS;
            case 4 -> ConfigSource.STATIC_BROKER;
            default -> ConfigSource.DEFAULT;
        };
    }
}

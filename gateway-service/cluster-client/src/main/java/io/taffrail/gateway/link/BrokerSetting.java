package io.taffrail.gateway.link;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigKey.Synonym;
import io.taffrail.kernel.config.ConfigSource;
import io.taffrail.kernel.config.ConfigValue.Candidate;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A setting as a broker tells it. The broker may be of another build, so its name need not be in
 * our catalogue.
 *
 * @param isReadOnly whether it can be set in the broker's properties file only
 * @param candidates every place that has a value, the one that holds first; empty for a sensitive
 *     one, whose values stay with the broker
 */
public record BrokerSetting(
        String name, boolean isReadOnly, boolean isSensitive, List<Candidate> candidates) {

    public BrokerSetting {
        candidates = isSensitive ? List.of() : List.copyOf(candidates);
    }

    /** Null for a sensitive one, or if a synonym's value is not a whole number in this unit. */
    public @Nullable String value() {
        return candidates.isEmpty()
                ? null
                : BrokerConfigs.convert(
                        candidates.getFirst().value(), candidates.getFirst().name(), name);
    }

    public ConfigSource source() {
        return candidates.isEmpty() ? ConfigSource.DEFAULT : candidates.getFirst().source();
    }

    /**
     * The same with what the image has of values that were given at run time. The broker may be
     * some entries behind it, and a client that has changed a setting reads the change.
     */
    public BrokerSetting asOf(MetadataImage image, int brokerId) {
        if (isSensitive) {
            return this;
        }
        List<Candidate> now = new ArrayList<>();
        addDynamic(
                now, image.configs(ConfigResource.broker(brokerId)), ConfigSource.DYNAMIC_BROKER);
        addDynamic(
                now, image.configs(ConfigResource.ALL_BROKERS), ConfigSource.DYNAMIC_ALL_BROKERS);
        for (Candidate told : candidates) {
            boolean isOfTheBroker =
                    told.source() != ConfigSource.DYNAMIC_BROKER
                            && told.source() != ConfigSource.DYNAMIC_ALL_BROKERS;
            if (isOfTheBroker) {
                now.add(told);
            }
        }
        return new BrokerSetting(name, isReadOnly, isSensitive, now);
    }

    private void addDynamic(List<Candidate> to, Map<String, String> values, ConfigSource source) {
        for (Synonym synonym : BrokerConfigs.synonymsOf(name)) {
            String value = values.get(synonym.name());
            if (value != null) {
                to.add(new Candidate(synonym.name(), value, source));
            }
        }
    }
}

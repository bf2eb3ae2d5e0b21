package io.taffrail.gateway.clusterclient;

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
 * A setting as a broker reports it. The broker may run another version, so the name may not be in
 * this node's catalogue.
 *
 * @param isReadOnly whether it can be set only in the broker's properties file
 * @param candidates every source that has a value, the effective one first; empty for a sensitive
 *     setting, whose values never leave the broker
 */
public record BrokerSetting(
        String name, boolean isReadOnly, boolean isSensitive, List<Candidate> candidates) {

    public BrokerSetting {
        candidates = isSensitive ? List.of() : List.copyOf(candidates);
    }

    /** Null for a sensitive setting, or if a synonym's value is not a whole number in this unit. */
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
     * Returns this setting with the dynamic values of the image. The broker's metadata may lag
     * behind the image, and a client must be able to read its own change.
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
        for (Candidate reported : candidates) {
            boolean isOfTheBroker =
                    reported.source() != ConfigSource.DYNAMIC_BROKER
                            && reported.source() != ConfigSource.DYNAMIC_ALL_BROKERS;
            if (isOfTheBroker) {
                now.add(reported);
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

package io.taffrail.systemtest.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.SettingsReview;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.junit.jupiter.api.Test;

class KafkaSettingsTest {

    /** No setting in a Kafka configuration file may be reported as unknown. */
    @Test
    void everySettingOfKafkasBrokersIsKnownOrHasARemedy() {
        assertThat(AbstractKafkaConfig.CONFIG_DEF.names())
                .hasSizeGreaterThan(200)
                .filteredOn(name -> BrokerConfigs.all().find(name) == null)
                .filteredOn(name -> SettingsReview.remedy(name) == null)
                .isEmpty();
    }
}

package io.taffrail.standalone.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.SettingsReview;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.junit.jupiter.api.Test;

class KafkaSettingsTest {

    /** Who brings a file of Kafka must not read that one of its lines has an unknown name. */
    @Test
    void everySettingOfKafkasBrokersIsKnownOrHasARemedy() {
        assertThat(AbstractKafkaConfig.CONFIG_DEF.names())
                .hasSizeGreaterThan(200)
                .filteredOn(name -> BrokerConfigs.all().find(name) == null)
                .filteredOn(name -> SettingsReview.remedy(name) == null)
                .isEmpty();
    }
}

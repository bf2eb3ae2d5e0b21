package io.taffrail.gateway.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadLetterCopiesTest {

    private static final ConfigChange COPY =
            new ConfigChange(ShareConfigs.DEAD_LETTER_COPY, "true");
    private static final ConfigChange OWN = topic("dlq.own");
    private static final ConfigChange SHARED = topic("dlq.queues");

    private static ConfigChange topic(String name) {
        return new ConfigChange(ShareConfigs.DEAD_LETTER_TOPIC, name);
    }

    private static List<ConfigChange> implied(
            List<ConfigChange> requested, ConfigChange... stored) {
        MetadataImage image = MetadataImage.EMPTY;
        for (ConfigChange each : stored) {
            image =
                    image.evolve(
                            new ConfigChanged(ConfigResource.group("g"), each.name(), each.value()),
                            1);
        }
        List<ConfigChange> all = DeadLetterCopies.addTo(requested, image, "g");
        return all.subList(requested.size(), all.size());
    }

    @Test
    void onlyAnUnsharedTopicGetsCopiesByDefault() {
        assertThat(implied(List.of(OWN))).containsExactly(COPY);
        assertThat(implied(List.of(SHARED))).isEmpty();
        assertThat(implied(List.of(topic("dlq.webhooks")))).isEmpty();
    }

    @Test
    void copiesForAnotherTopicDoNotMoveToASharedOne() {
        var unset = new ConfigChange(COPY.name(), null);
        assertThat(implied(List.of(SHARED), OWN, COPY)).containsExactly(unset);
        assertThat(implied(List.of(SHARED), COPY)).containsExactly(unset);
    }

    @Test
    void anExplicitChoiceIsKept() {
        assertThat(implied(List.of(SHARED, COPY), OWN, COPY)).isEmpty();
        assertThat(implied(List.of(SHARED), SHARED, COPY)).isEmpty();
        assertThat(implied(List.of(OWN), new ConfigChange(COPY.name(), "false"))).isEmpty();
    }
}

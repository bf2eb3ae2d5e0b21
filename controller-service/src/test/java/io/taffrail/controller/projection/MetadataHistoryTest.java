package io.taffrail.controller.projection;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MetadataHistoryTest {

    private static final UUID TOPIC = new UUID(1, 2);

    @Test
    void aCoordinatorChangeRecordsTheOldAndNewGateway() {
        PartitionImage shard =
                PartitionImage.created(0, List.of(1), List.of(1)).withCoordinator(1000);
        MetadataImage before =
                MetadataImage.EMPTY.evolve(
                        new TopicCreated(
                                new TopicImage(
                                        TOPIC,
                                        CoordinatedTopics.CONSUMER_OFFSETS,
                                        true,
                                        List.of(shard))),
                        1);

        HistoryEvent told =
                told(
                        before,
                        new PartitionChanged(
                                TOPIC,
                                shard.withCoordinator(1001),
                                ChangeReason.COORDINATOR_CHANGED));

        assertThat(told.kind()).isEqualTo("COORDINATOR_CHANGED");
        assertThat(told.resourceName()).isEqualTo("__consumer_offsets-0");
        assertThat(told.nodeId()).isEqualTo(1001);
        assertThat(told.reason()).isEqualTo("COORDINATOR_CHANGED");
        assertThat(told.beforeJson()).contains("\"coordinator\":1000", "\"leaderEpoch\":1");
        assertThat(told.afterJson()).contains("\"coordinator\":1001", "\"leaderEpoch\":2");
    }

    @Test
    void aWebhookShowsItsTargetsAndTheNamesOfItsHeadersButNoValue() {
        assertThat(
                        created(
                                "https://example.com/T0KEN",
                                new Webhook.Format(Map.of("Authorization", "T0KEN"), true)))
                .contains("https://example.com", "Authorization")
                .doesNotContain("T0KEN");
        assertThat(created(Webhook.NO_URL, Webhook.Format.PLAIN))
                .contains("\"targets\":true")
                .doesNotContain("origin", "T0KEN");
    }

    private static String created(String url, Webhook.Format format) {
        var webhook =
                new Webhook(
                        new Webhook.Id("orders", "w"),
                        TOPIC,
                        url,
                        8,
                        Caller.anonymous(""),
                        7,
                        List.of(new Webhook.Secret("whsec_T0KEN", Long.MAX_VALUE)),
                        format);
        return told(MetadataImage.EMPTY, new MetadataEvent.WebhookChanged(webhook.id(), webhook))
                .afterJson();
    }

    private static HistoryEvent told(MetadataImage before, MetadataEvent event) {
        return MetadataHistory.of(new MetadataEntry(2, 1_000, "User:test", List.of(event)), before)
                .getFirst();
    }
}

package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.taffrail.copy.kafka.Outcome;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.PublicCluster.Setting;
import io.taffrail.copy.kafka.Router;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The settings for tiering that a mirrored topic gets. */
class TopicPlanTest {
    private static final PublicCluster.Topic TOPIC =
            new PublicCluster.Topic("events", new UUID(0, 7), 1, 1, Map.of());
    private static final Layout SOURCE =
            new Layout("source", List.of(), new TreeMap<>(Map.of("events", TOPIC)));
    private static final Map<String, Setting> TIERED =
            Map.of(
                    "remote.storage.enable", new Setting("true", true),
                    "remote.log.copy.disable", new Setting("true", true),
                    "local.retention.bytes", new Setting("1000000", false),
                    "local.retention.ms", new Setting("86400000", false),
                    "retention.ms", new Setting("3600000", true));

    private MetadataImage target = MetadataImage.EMPTY;

    TopicPlanTest() {
        apply(
                new MetadataEvent.FeatureLevelChanged(
                        RulesLevels.FEATURE, RulesLevels.TIERED_STORAGE));
        apply(
                new MetadataEvent.NodeRegistered(
                        new NodeImage(
                                1,
                                NodeRole.BROKER,
                                1,
                                new UUID(0, 1),
                                List.of(),
                                null,
                                false,
                                false,
                                List.of())));
    }

    @Test
    void aCopyIsTieredWithTheSourcesValidLimitsButIsNotPaused() {
        addStore();

        TopicPlan plan = plan(TIERED);

        assertThat(plan.created.getFirst().settings())
                .contains(
                        entry("remote.storage.enable", "true"),
                        entry("local.retention.bytes", "1000000"),
                        entry("local.retention.ms", "-2"))
                .doesNotContainKey("remote.log.copy.disable");
        assertThat(plan.notes).isEmpty();
    }

    @Test
    void aTargetWithoutAStoreKeepsEverythingOnDisk() {
        TopicPlan plan = plan(TIERED);

        assertThat(plan.created.getFirst().settings())
                .containsEntry("retention.ms", "3600000")
                .doesNotContainKeys(TierConfigs.NAMES.toArray(String[]::new));
        assertThat(plan.notes).singleElement().asString().contains("events is not tiered");
    }

    @Test
    void aCopyStaysTieredWhenItsSourceDisablesTiering() {
        addStore();
        Map<String, String> settings = plan(TIERED).created.getFirst().settings();
        apply(
                new MetadataEvent.TopicCreated(
                        new TopicImage(
                                new UUID(0, 8),
                                "events",
                                false,
                                List.of(PartitionImage.created(0, List.of(1), List.of(1))))));
        settings.forEach((name, value) ->
                apply(
                        new MetadataEvent.ConfigChanged(
                                ConfigResource.topic("events"), name, value)));

        TopicPlan plan =
                plan(
                        Map.of(
                                "remote.storage.enable", new Setting("false", true),
                                "remote.log.delete.on.disable", new Setting("true", true),
                                "retention.ms", new Setting("3600000", true)));

        assertThat(plan.continued).hasSize(1);
        assertThat(plan.changed).isEmpty();
    }

    private void addStore() {
        apply(
                new MetadataEvent.ConfigChanged(
                        ClusterSettings.declaredBy(1), TierConfigs.DECLARED, "true"));
    }

    private void apply(MetadataEvent event) {
        target = target.evolve(event, target.appliedIndex() + 1);
    }

    private TopicPlan plan(Map<String, Setting> settings) {
        return new TopicPlan(
                SOURCE,
                List.of(TOPIC),
                Map.of("events", new Outcome<>((short) 0, null, settings)),
                new Router.Metadata(target, Map.of()));
    }
}

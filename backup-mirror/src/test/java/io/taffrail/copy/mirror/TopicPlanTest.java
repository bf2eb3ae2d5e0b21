package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.taffrail.copy.Names;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which topics are mirrored, and the settings that they get. */
class TopicPlanTest {
    private static final PublicCluster.Topic TOPIC =
            new PublicCluster.Topic("events", new UUID(0, 7), 1, 1, Map.of(), false);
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

    @ParameterizedTest
    @CsvSource({
        "9223372036854775807, , 9223372036854775807",
        "5000, , 5000",
        "5000, 9223372036854775807, 5000",
        "5000, 7, 7"
    })
    void theOldTimestampLimitAppliesUnlessANewerOneIsSet(
            String difference, String after, String expected) {
        Map<String, Setting> settings = new TreeMap<>();
        settings.put("message.timestamp.difference.max.ms", new Setting(difference, false));
        if (after != null) {
            settings.put("message.timestamp.after.max.ms", new Setting(after, false));
        }

        assertThat(plan(settings).created.getFirst().settings())
                .containsEntry("message.timestamp.after.max.ms", expected);
    }

    @ParameterizedTest
    @CsvSource({
        "__debezium-heartbeat.shop, false, false",
        "__amazon_msk_connect_offsets_shop, false, false",
        "_schemas, false, false",
        "__amazon_msk_canary, false, true",
        "__remote_log_metadata, false, true",
        "__mirror_status, false, true",
        "__targets.events, true, false",
        "__deliveries.events, true, false",
        "anything, true, true"
    })
    void onlyInternalTopicsAreLeftOut(String name, boolean isMarked, boolean isInternal) {
        var topic = new PublicCluster.Topic(name, new UUID(0, 7), 1, 1, Map.of(), isMarked);

        assertThat(TopicPlan.isInternal(topic)).isEqualTo(isInternal);
    }

    @ParameterizedTest
    @CsvSource({"'', 00000000-0000-0000-0000-000000000007", "first, first"})
    void aTopicOfTaffrailKeepsTheIdThatItsKeysReferTo(String own, String expected) {
        assertThat(
                        plan(Map.of("restore.topic.id", new Setting(own, false)))
                                .created
                                .getFirst()
                                .settings())
                .containsEntry("restore.topic.id", expected);
    }

    @Test
    void aCopyOfACopyKeepsEveryIdThatDeadLettersReferTo() {
        Map<String, Setting> promoted =
                Map.of(
                        "restore.topic.id", new Setting("first", false),
                        "restore.former.topic.ids", new Setting("second", false),
                        "mirror.source", new Setting("primary/third", false));
        assertThat(plan(promoted).created.getFirst().settings())
                .doesNotContainKey("restore.former.topic.ids");

        apply(
                new MetadataEvent.FeatureLevelChanged(
                        RulesLevels.FEATURE, RulesLevels.SAFE_DEFAULTS));

        assertThat(plan(promoted).created.getFirst().settings())
                .containsEntry("restore.former.topic.ids", "first,second,third");
    }

    @Test
    void companionsFollowTheirTopicAndOnlyTargetsOutliveIt() {
        assertThat(Names.selects(List.of("ev*"), List.of(), "__deliveries.events")).isTrue();
        assertThat(Names.selects(List.of(), List.of("events"), "__targets.events")).isFalse();
        apply(
                new MetadataEvent.TopicCreated(
                        new TopicImage(
                                new UUID(0, 8),
                                "gone",
                                false,
                                List.of(PartitionImage.created(0, List.of(1), List.of(1))))));
        List<String> names = List.of("__targets.gone", "__deliveries.gone");
        var settings =
                new Outcome<>((short) 0, null, Map.of("retention.ms", new Setting("1000", false)));

        var plan =
                new TopicPlan(
                        SOURCE,
                        names.stream()
                                .map(name ->
                                        new PublicCluster.Topic(
                                                name, new UUID(0, 9), 1, 1, Map.of(), true))
                                .toList(),
                        Map.of(names.get(0), settings, names.get(1), settings),
                        new Router.Metadata(target, Map.of()));

        assertThat(plan.omitted).containsOnlyKeys("__deliveries.gone");
        assertThat(plan.created)
                .singleElement()
                .satisfies(targets ->
                        assertThat(targets.settings())
                                .containsOnlyKeys("mirror.source", "mirror.in.progress"));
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

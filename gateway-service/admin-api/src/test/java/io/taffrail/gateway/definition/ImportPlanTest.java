package io.taffrail.gateway.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.definition.TopicChange.Difference;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionsAdded;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The changes that an import would make. Replay a random cluster with {@code -Dseed=}. */
class ImportPlanTest {

    private static final List<String> NAMES = List.of("orders", "bills", "logs", "audit");
    private static final Map<String, List<String>> SETTINGS =
            Map.of(
                    "retention.ms", List.of("-1", "1000", "86400000", "604800000"),
                    "retention.bytes", List.of("-1", "1000000"),
                    "cleanup.policy", List.of("delete", "compact", "compact,delete"),
                    "preallocate", List.of("false"));

    static List<Long> seeds() {
        Long given = Long.getLong("seed");
        return given != null ? List.of(given) : LongStream.range(0, 300).boxed().toList();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void anExportChangesNothingInItsClusterAndRecreatesAllTopicsInAnEmptyOne(long seed) {
        MetadataImage image = cluster(new Random(seed));
        List<TopicDefinition> file = exported(image);

        ImportPlan here = plan(file, image);
        assertThat(here.errors()).isEmpty();
        assertThat(here.changes()).isEmpty();
        assertThat(here.unchangedCount()).isEqualTo(file.size());

        MetadataImage copy = apply(plan(file, MetadataImage.EMPTY), MetadataImage.EMPTY);
        assertThat(exported(copy))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("lines")
                .isEqualTo(file);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void afterAnImportTheClusterMatchesTheFileAndIsOtherwiseUnchanged(long seed) {
        var random = new Random(seed);
        MetadataImage before = cluster(random);
        List<TopicDefinition> file = exported(cluster(random));
        ImportPlan plan = plan(file, before);
        if (!plan.errors().isEmpty()) {
            // Only changes that an import never makes are rejected.
            assertThat(plan.errors())
                    .allMatch(rejection ->
                            rejection.contains("Partitions can only be added")
                                    || rejection.contains("an import cannot change it"));
            return;
        }

        MetadataImage after = apply(plan, before);

        assertThat(plan(file, after).changes()).isEmpty();
        for (TopicImage topic : before.topics()) {
            assertThat(after.topic(topic.name()).partitions())
                    .hasSizeGreaterThanOrEqualTo(topic.partitions().size());
            boolean isNamed = file.stream().anyMatch(each -> each.name().equals(topic.name()));
            if (!isNamed) {
                assertThat(after.configs(ConfigResource.topic(topic.name())))
                        .isEqualTo(before.configs(ConfigResource.topic(topic.name())));
            }
        }
    }

    @Test
    void eachDifferenceIsReportedWithItsOldAndNewValue() {
        MetadataImage image = with("orders", 2, Map.of("retention.ms", "1", "flush.ms", "5"));
        String file =
                """
                {"name": "orders", "partitions": 3,
                 "settings": {"retention.ms": "2", "segment.ms": "7"}}\
                """;
        assertThat(plan(read(file), image).changes())
                .singleElement()
                .satisfies(change ->
                        assertThat(change.differences())
                                .containsExactly(
                                        new Difference("partitions", "2", "3"),
                                        new Difference("flush.ms", "5", null),
                                        new Difference("retention.ms", "1", "2"),
                                        new Difference("segment.ms", null, "7")));
    }

    @Test
    void omittedValuesAreUnchanged() {
        MetadataImage image = with("orders", 2, Map.of("retention.ms", "1"));
        assertThat(plan(read("{\"name\":\"orders\"}"), image).changes()).isEmpty();
        assertThat(plan(read("{\"name\":\"orders\",\"settings\":{}}"), image).changes()).hasSize(1);
    }

    @Test
    void anEquivalentSpellingOfAValueIsNoChange() {
        MetadataImage image = with("orders", 1, Map.of("preallocate", "false"));
        String file = "{\"name\":\"orders\",\"settings\":{\"preallocate\":\"FALSE\"}}";
        assertThat(plan(read(file), image).changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "retention.ms=1000|retention.ms=999|true",
                "retention.ms=1000|retention.ms=1001|false",
                "retention.ms=-1|flush.ms=5|true",
                "retention.ms=1000|flush.ms=5|false",
                "retention.bytes=10|retention.bytes=9|true",
                "retention.bytes=-1|retention.bytes=9|true",
                "cleanup.policy=compact|cleanup.policy=compact,delete|true",
                "cleanup.policy=delete|cleanup.policy=compact|true",
                "cleanup.policy=compact|cleanup.policy=|false",
                "cleanup.policy=|cleanup.policy=compact|true",
                "cleanup.policy=|cleanup.policy=delete|true",
                "cleanup.policy=delete|cleanup.policy=|false",
                "retention.groups=a,b|retention.groups=a|true",
                "retention.groups=a|retention.groups=|true",
                "retention.groups=a|retention.groups=a,b|false",
                "retention.groups=a|retention.max.ms=700000000|true",
                "retention.groups=a|retention.max.ms=-1|false",
            })
    void reducedRetentionIsFlagged(String before, String after, boolean isLess) {
        MetadataImage image = with("orders", 1, setting(before));
        var file = new TopicDefinition("orders", 1, 1, setting(after), TopicDefinition.Lines.NONE);
        assertThat(plan(List.of(file), image).changes())
                .singleElement()
                .satisfies(change -> assertThat(change.mayDeleteRecords()).isEqualTo(isLess));
    }

    @Test
    void aFileThatDoesNotNameTheHeldGroupsKeepsThem() {
        MetadataImage image =
                with("orders", 1, Map.of("retention.groups", "mailers", "flush.ms", "5"));
        String file = "{\"name\":\"orders\",\"settings\":{%s}}";

        assertThat(plan(read(file.formatted("\"flush.ms\":\"5\"")), image).changes()).isEmpty();
        assertThat(plan(read(file.formatted("")), image).changes().getFirst().differences())
                .extracting(TopicChange.Difference::name)
                .containsExactly("flush.ms");
    }

    private static Map<String, String> setting(String text) {
        String[] parts = text.split("=", 2);
        return Map.of(parts[0], parts[1]);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"name\":\"orders\",~\"partitions\":1}|line 2: Topic orders has 2 partitions and cannot be reduced to 1",
                "{\"name\":\"orders\",~\"replicas\":3}|line 2: The replication factor of topic orders is 1",
                "{\"name\":\"new\",\"settings\":{~\"retention.ms\":\"a week\"}}|line 2: retention.ms a week is not an integer",
                "{\"name\":\"new\",\"settings\":{~\"retention\":\"1\"}}|line 2: retention is not a topic setting",
                "{\"name\":\"new\",~\"settings\":{\"min.compaction.lag.ms\":\"9\",\"max.compaction.lag.ms\":\"8\"}}|line 2: min.compaction.lag.ms 9 is above",
                "{~\"name\":\"a/b\"}|line 2: topic name 'a/b' has an illegal character",
                "{~\"name\":\"__consumer_offsets\"}|line 2: __consumer_offsets is an internal topic",
                "{\"topics\":[{\"name\":\"a\"},~{\"name\":\"a\"}]}|line 2: Topic a is already defined on line 1",
                "{\"topics\":[{\"name\":\"a.b\"},~{\"name\":\"a_b\"}]}|line 2: Topic a_b collides with the topic on line 1",
            })
    void anImpossibleChangeIsReportedWithItsLine(String file, String rejection) {
        ImportPlan plan = plan(read(file.replace("~", "\n")), with("orders", 2, Map.of()));
        assertThat(plan.errors())
                .singleElement()
                .satisfies(message -> assertThat(message).startsWith(rejection));
    }

    @Test
    void aSettingThatOnlyANewerVersionKnowsMayStay() {
        MetadataImage image = with("orders", 1, Map.of("setting.of.tomorrow", "1"));
        assertThat(plan(exported(image), image).errors()).isEmpty();
    }

    private static ImportPlan plan(List<TopicDefinition> file, MetadataImage image) {
        return ImportPlan.of(file, image, EffectiveConfigs.ofCluster(image));
    }

    private static List<TopicDefinition> read(String file) {
        return DefinitionReader.read(file.getBytes(StandardCharsets.UTF_8));
    }

    private static List<TopicDefinition> exported(MetadataImage image) {
        return image.topics().stream()
                .map(topic -> TopicDefinition.of(topic, image))
                .sorted((left, right) -> left.name().compareTo(right.name()))
                .toList();
    }

    private static MetadataImage cluster(Random random) {
        MetadataImage image = MetadataImage.EMPTY;
        for (String name : NAMES) {
            if (random.nextInt(3) > 0) {
                Map<String, String> settings = new HashMap<>();
                SETTINGS.forEach((setting, values) -> {
                    if (random.nextInt(3) == 0) {
                        settings.put(setting, values.get(random.nextInt(values.size())));
                    }
                });
                image = with(image, name, 1 + random.nextInt(3), 1 + random.nextInt(2), settings);
            }
        }
        return image;
    }

    private static MetadataImage with(String name, int partitions, Map<String, String> settings) {
        return with(MetadataImage.EMPTY, name, partitions, 1, settings);
    }

    private static MetadataImage with(
            MetadataImage image,
            String name,
            int partitions,
            int replicas,
            Map<String, String> settings) {
        var events = new ArrayList<MetadataEvent>();
        events.add(
                new TopicCreated(
                        new TopicImage(
                                new UUID(1, name.hashCode()),
                                name,
                                false,
                                partitions(0, partitions, replicas))));
        settings.forEach((setting, value) ->
                events.add(new ConfigChanged(ConfigResource.topic(name), setting, value)));
        return evolve(image, events);
    }

    private static List<PartitionImage> partitions(int from, int to, int replicas) {
        List<Integer> brokers = IntStream.rangeClosed(1, replicas).boxed().toList();
        return IntStream.range(from, to)
                .mapToObj(number -> PartitionImage.created(number, brokers, brokers))
                .toList();
    }

    /** Applies the plan as the controllers would. */
    private static MetadataImage apply(ImportPlan plan, MetadataImage image) {
        MetadataImage after = image;
        for (TopicChange change : plan.changes()) {
            TopicDefinition topic = change.wanted();
            if (change.isNew()) {
                after =
                        with(
                                after,
                                topic.name(),
                                topic.partitions(),
                                topic.replicas(),
                                topic.settings());
                continue;
            }
            TopicImage present = after.topic(topic.name());
            var events = new ArrayList<MetadataEvent>();
            for (Difference difference : change.differences()) {
                events.add(
                        difference.name().equals(ImportPlan.PARTITIONS)
                                ? new PartitionsAdded(
                                        present.id(),
                                        partitions(
                                                present.partitions().size(),
                                                topic.partitions(),
                                                TopicDefinition.replicas(present)))
                                : new ConfigChanged(
                                        ConfigResource.topic(topic.name()),
                                        difference.name(),
                                        difference.after()));
            }
            after = evolve(after, events);
        }
        return after;
    }

    private static MetadataImage evolve(MetadataImage image, List<MetadataEvent> events) {
        MetadataImage after = image;
        for (MetadataEvent event : events) {
            after = after.evolve(event, after.appliedIndex() + 1);
        }
        return after;
    }
}

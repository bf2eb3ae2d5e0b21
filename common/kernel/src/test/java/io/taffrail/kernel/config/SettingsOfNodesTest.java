package io.taffrail.kernel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsOfNodesTest {

    @Test
    void theControllersFilesApplyUnlessOverriddenAtRunTime() {
        MetadataImage image = with(ConfigResource.CONTROLLERS, "min.insync.replicas", "2");
        assertThat(minimum(EffectiveConfigs.ofCluster(image))).isEqualTo(2);

        MetadataImage told =
                image.evolve(
                        new ConfigChanged(ConfigResource.ALL_BROKERS, "min.insync.replicas", "3"),
                        2);
        assertThat(minimum(EffectiveConfigs.ofCluster(told))).isEqualTo(3);
    }

    private static int minimum(EffectiveConfigs configs) {
        return configs.topicInt("orders", TopicConfigs.MIN_INSYNC_REPLICAS);
    }

    @Test
    void everyBrokerDefaultForTopicsReachesTheTopics() {
        for (ConfigKey key : TopicConfigs.all().keys()) {
            for (ConfigKey.Synonym synonym : key.brokerSynonyms()) {
                String other = key.type() == ConfigType.BOOLEAN ? "true" : "7";
                var configs =
                        new EffectiveConfigs(MetadataImage.EMPTY, 1, Map.of(synonym.name(), other));
                assertThat(configs.topicValue("orders", key).candidates().getFirst().name())
                        .as(synonym.name())
                        .isEqualTo(synonym.name());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUE", "True", " true "})
    void aBooleanAcceptsKafkasSpellings(String spelling) {
        var configs =
                new EffectiveConfigs(
                        MetadataImage.EMPTY, 1, Map.of("unclean.leader.election.enable", spelling));
        assertThat(configs.topicBoolean("orders", TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "num.network.threads",
                "num.io.threads",
                "replica.fetch.max.bytes",
                "metric.reporters"
            })
    void unneededKafkaSettingsAreAcceptedAndListedAsSuch(String name) {
        ConfigKey key = BrokerConfigs.key(name);
        assertThat(key.use().hasEffect()).isFalse();
        assertThat(key.documentation()).contains("it has no effect, because");
        assertThat(SettingsReview.of(Map.of(name, key.defaultValue()))).isEmpty();
    }

    @Test
    void anUnsupportedOrUnknownSettingCausesAWarning() {
        assertThat(
                        SettingsReview.of(
                                Map.of(
                                        "num.partitons", "3",
                                        "num.partitions", "3",
                                        "log.dirs", "/srv/logs",
                                        "ssl.provider", "BC")))
                .containsExactly(
                        "log.dirs has no effect: set taffrail.broker.log-directories and taffrail.controller.data-dir, or --data",
                        "num.partitons is not a known Taffrail or Kafka setting and has no effect: did you mean"
                                + " num.partitions?",
                        "ssl.provider has no effect: listeners use the TLS implementation of the node's JVM");
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.hour,log.retention.hours",
        "offsets.topic.replication.facto,offsets.topic.replication.factor",
        "retention.ms,log.retention.ms",
        "max.message.bytes,message.max.bytes",
        "colour,"
    })
    void theClosestSettingNameIsSuggested(String given, @Nullable String meant) {
        assertThat(SettingsReview.suggestion(given)).isEqualTo(meant);
    }

    @Test
    void anInvalidValuePreventsTheStart() {
        assertThatThrownBy(() -> SettingsReview.require(Map.of("log.retention.hours", "soon")))
                .hasMessage("log.retention.hours soon is not an integer");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "log.cleaner.threads|2|",
                "broker.session.timeout.ms|9000|broker.session.timeout.ms cannot be changed dynamically: set"
                        + " it in the brokers' properties files and restart them",
                "listeners|x|listeners cannot be set here: set taffrail.broker.host, port, advertised-host and further-listeners, or --host, --kafka-port and --advertise",
                "num.partitons|3|num.partitons is not a broker setting: check the name"
            })
    void aRunningBrokerAcceptsDynamicSettingsAndExplainsRejections(
            String name, String value, String message) {
        assertThat(
                        BrokerConfigs.dynamicChangeRejection(Map.of(name, value))
                                .map(Rejection::message))
                .isEqualTo(Optional.ofNullable(message));
    }

    @Test
    void aTopicMayHaveNoPolicy() {
        assertThat(TopicConfigs.rejection(Map.of("cleanup.policy", ""))).isEmpty();
        assertThat(BrokerConfigs.rejection(Map.of("group.consumer.assignors", ""))).isPresent();
    }

    @Test
    void aNodeReportsItsOwnListenersAndDirectories() {
        var facts =
                new NodeFacts(
                        3,
                        "broker",
                        null,
                        List.of("KAFKA://0.0.0.0:9092"),
                        List.of("KAFKA://broker-3:9092"),
                        List.of("/data/a", "/data/b"));
        var configs =
                new EffectiveConfigs(
                        MetadataImage.EMPTY, 3, Map.of("log.dirs", "/not/here"), facts);
        assertThat(configs.brokerValue("log.dirs").value()).isEqualTo("/data/a,/data/b");
        assertThat(configs.brokerValue("advertised.listeners").value())
                .isEqualTo("KAFKA://broker-3:9092");
        assertThat(configs.brokerValue("broker.rack").isDefault()).isTrue();
    }

    @Test
    void aGroupUsesTheBrokersTimeoutsUnlessItOverridesThem() {
        ConfigKey key = GroupConfigs.key(GroupConfigs.SESSION_TIMEOUT_MS);
        var properties = Map.of("group.consumer.session.timeout.ms", "50000");
        assertThat(
                        new EffectiveConfigs(MetadataImage.EMPTY, 1, properties)
                                .groupValue("billing", key)
                                .value())
                .isEqualTo("50000");

        MetadataImage image = with(ConfigResource.group("billing"), key.name(), "46000");
        var configs = new EffectiveConfigs(image, 1, properties);
        assertThat(configs.groupValue("billing", key).value()).isEqualTo("46000");
        assertThat(configs.groupValue("audit", key).value()).isEqualTo("50000");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "consumer.session.timeout.ms|50|consumer.session.timeout.ms 50 is below group.consumer.min.session.timeout.ms 45000: increase it",
                "consumer.session.timeout.ms|90000|consumer.session.timeout.ms 90000 is above group.consumer.max.session.timeout.ms 60000: decrease it",
                "streams.session.timeout.ms|9|streams.session.timeout.ms 9 is below group.streams.min.session.timeout.ms 45000: increase it",
                "streams.num.standby.replicas|3|streams.num.standby.replicas 3 is above group.streams.max.standby.replicas 2: decrease it",
                "consumer.nap.ms|9|consumer.nap.ms is not a group setting: check the name"
            })
    void aGroupsSettingStaysWithinTheBrokersLimits(String name, String value, String message) {
        assertThat(
                        GroupConfigs.rejection(
                                        Map.of(name, value),
                                        EffectiveConfigs.ofCluster(MetadataImage.EMPTY))
                                .map(Rejection::message))
                .contains(message);
    }

    private static MetadataImage with(ConfigResource resource, String name, String value) {
        return MetadataImage.EMPTY.evolve(new ConfigChanged(resource, name, value), 1);
    }
}

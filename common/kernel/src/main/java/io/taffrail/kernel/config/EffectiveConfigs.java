package io.taffrail.kernel.config;

import io.taffrail.kernel.config.ConfigKey.Synonym;
import io.taffrail.kernel.config.ConfigValue.Candidate;
import io.taffrail.kernel.config.StateTopicConfigs.Requirement;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings in effect on one node. In order of precedence: topic overrides, dynamic settings of
 * this broker, dynamic settings of all brokers, {@link ClusterSettings}, the properties file, and
 * the default. {@link StateTopicConfigs} limits the values of internal topics. Immutable; create a
 * new one for each image.
 */
public final class EffectiveConfigs {

    private static final int NO_NODE = -1;

    private final MetadataImage image;
    private final Map<String, String> onBroker;
    private final Map<String, String> onAllBrokers;
    private final Map<String, String> properties;
    private final Map<String, String> defaults;

    /**
     * @param nodeId the node whose dynamic settings apply
     * @param properties the settings in that node's properties file
     */
    public EffectiveConfigs(MetadataImage image, int nodeId, Map<String, String> properties) {
        this.image = image;
        this.onBroker = image.configs(ConfigResource.broker(nodeId));
        this.onAllBrokers = image.configs(ConfigResource.ALL_BROKERS);
        this.defaults = image.configs(ClusterSettings.DEFAULTS);
        this.properties = BrokerConfigs.known(properties);
        // Drop secrets, so that code that displays settings cannot leak them by mistake.
        this.properties.keySet().removeIf(EffectiveConfigs::isSecret);
        ClusterSettings.applyTo(
                this.properties, image, nodeId >= 0 && nodeId < NodeRole.FIRST_GATEWAY_ID);
    }

    /** Also includes the properties that the node reports about itself. */
    public EffectiveConfigs(
            MetadataImage image, int nodeId, Map<String, String> properties, NodeFacts facts) {
        this(image, nodeId, properties);
        this.properties.putAll(facts.byName());
    }

    private EffectiveConfigs(
            EffectiveConfigs other,
            Map<String, String> onBroker,
            Map<String, String> onAllBrokers) {
        this.image = other.image;
        this.onBroker = onBroker;
        this.onAllBrokers = onAllBrokers;
        this.properties = other.properties;
        this.defaults = other.defaults;
    }

    /** A copy with that broker's dynamic settings. */
    public EffectiveConfigs onBroker(int brokerId) {
        return new EffectiveConfigs(
                this, image.configs(ConfigResource.broker(brokerId)), onAllBrokers);
    }

    /** A copy in which this broker, or all brokers, have these dynamic settings. */
    public EffectiveConfigs withOverrides(ConfigResource resource, Map<String, String> overrides) {
        return resource.equals(ConfigResource.ALL_BROKERS)
                ? new EffectiveConfigs(this, onBroker, overrides)
                : new EffectiveConfigs(this, overrides, onAllBrokers);
    }

    /**
     * The cluster-wide settings, ignoring individual nodes, for decisions that all nodes must agree
     * on. Settings that are not set dynamically come from the controllers' files.
     */
    public static EffectiveConfigs ofCluster(MetadataImage image) {
        return new EffectiveConfigs(image, NO_NODE, image.configs(ConfigResource.CONTROLLERS));
    }

    MetadataImage image() {
        return image;
    }

    /** The groups that have overrides. */
    public List<String> configuredGroups() {
        return image.configuredNames(ConfigResource.Type.GROUP);
    }

    /** The value of a group setting, or the broker's default if the group has no override. */
    public ConfigValue groupValue(String groupId, ConfigKey key) {
        ConfigValue value =
                resourceValue(
                        image.configs(ConfigResource.group(groupId)).get(key.name()),
                        ConfigSource.GROUP_OVERRIDE,
                        key);
        return key.name().equals(ShareConfigs.DEAD_LETTER_TOPIC)
                ? withDefault(value, QueueDefaults.deadLetterTopic(this, groupId))
                : value;
    }

    private static ConfigValue withDefault(ConfigValue value, String defaultValue) {
        var candidates = new ArrayList<>(value.candidates());
        candidates.add(
                new Candidate(candidates.removeLast().name(), defaultValue, ConfigSource.DEFAULT));
        return new ConfigValue(value.key(), candidates);
    }

    /** A setting of the topic, which need not exist. */
    public ConfigValue topicValue(String topic, String name) {
        return topicValue(topic, TopicConfigs.key(name));
    }

    public ConfigValue topicValue(String topic, ConfigKey key) {
        return topicValue(topic, image.configs(ConfigResource.topic(topic)), key);
    }

    /** The value that the topic would have with these overrides. */
    public ConfigValue topicValue(String topic, Map<String, String> own, ConfigKey key) {
        ConfigValue value = topicValue(own, key);
        if (key.name().equals(TopicConfigs.MIN_INSYNC_REPLICAS)) {
            if (image.topic(topic) instanceof TopicImage found
                    && image.configs(ClusterSettings.MINIMUMS).get(found.id().toString())
                            instanceof String kept) {
                value = withDefault(value, kept);
            }
            if (Companion.of(image, topic) != null) {
                return withOverrideOf(Companion.ownerOf(topic), own, value);
            }
        }
        Requirement required = StateTopicConfigs.requirement(image, topic, key.name());
        if (required == null || isElectedByEarlierRules(key)) {
            return value;
        }
        var candidates = new ArrayList<>(value.candidates());
        Candidate fallback = candidates.removeLast();
        candidates.removeIf(each -> !required.allows(each.value(), each.source()));
        boolean isForTombstones =
                key.name().equals(TopicConfigs.DELETE_RETENTION_MS)
                        && ScheduleTopics.hasPrefix(topic);
        candidates.add(
                new Candidate(
                        fallback.name(),
                        isForTombstones
                                ? Long.toString(ScheduleConfigs.DEFAULT_TOMBSTONE_MS)
                                : required.value(),
                        ConfigSource.DEFAULT));
        if (key.name().equals(TopicConfigs.MAX_MESSAGE_BYTES) && ScheduleTopics.hasPrefix(topic)) {
            raiseToTarget(topic, candidates);
        }
        return new ConfigValue(key, candidates);
    }

    /** A companion is as durable as its owner, unless it has an override of its own. */
    private ConfigValue withOverrideOf(String topic, Map<String, String> own, ConfigValue value) {
        String name = value.key().name();
        String inherited = image.configs(ConfigResource.topic(topic)).get(name);
        if (inherited == null || own.containsKey(name)) {
            return value;
        }
        var candidates = new ArrayList<>(value.candidates());
        candidates.addFirst(new Candidate(name, inherited, ConfigSource.DEFAULT));
        return new ConfigValue(value.key(), candidates);
    }

    /** A schedule accepts every record that its topic does. */
    private void raiseToTarget(String schedule, List<Candidate> candidates) {
        String name = TopicConfigs.MAX_MESSAGE_BYTES;
        long needed =
                Math.min(
                        Integer.MAX_VALUE,
                        topicLong(ScheduleTopics.targetOf(schedule), name)
                                + ScheduleConfigs.HEADER_BYTES);
        if (needed > Long.parseLong(candidates.getFirst().value().strip())) {
            candidates.addFirst(new Candidate(name, Long.toString(needed), ConfigSource.DEFAULT));
        }
    }

    /** Reads stored data: a replay must elect the leader that was elected then. */
    private boolean isElectedByEarlierRules(ConfigKey key) {
        return key.name().equals(TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE)
                && image.featureLevel(RulesLevels.FEATURE) < RulesLevels.CLEAN_STATE_ELECTIONS;
    }

    /** The value for a topic with these overrides. */
    public ConfigValue topicValue(Map<String, String> own, ConfigKey key) {
        if (key.name().equals(TopicConfigs.RETENTION_MS)
                && own.get(TopicConfigs.RETENTION_DEFAULT_MS) instanceof String copied) {
            var candidates = new ArrayList<Candidate>();
            if (own.get(key.name()) instanceof String override) {
                candidates.add(new Candidate(key.name(), override, ConfigSource.TOPIC_OVERRIDE));
            }
            candidates.add(
                    new Candidate(TopicConfigs.RETENTION_DEFAULT_MS, copied, ConfigSource.DEFAULT));
            return new ConfigValue(key, candidates);
        }
        // Tools delete the overrides that their files do not declare.
        ConfigSource source =
                MirrorConfigs.isState(own, key.name())
                        ? ConfigSource.DEFAULT
                        : ConfigSource.TOPIC_OVERRIDE;
        return resourceValue(own.get(key.name()), source, key);
    }

    private ConfigValue resourceValue(
            @Nullable String override, ConfigSource source, ConfigKey key) {
        var candidates = new ArrayList<Candidate>();
        if (override != null) {
            candidates.add(new Candidate(key.name(), override, source));
        }
        for (Synonym synonym : key.brokerSynonyms()) {
            addBrokerValues(candidates, synonym);
        }
        // Order by source, then by synonym: the sort is stable.
        candidates.sort((a, b) -> a.source().compareTo(b.source()));
        String defaultName =
                key.brokerSynonyms().isEmpty()
                        ? key.name()
                        : key.brokerSynonyms().getFirst().name();
        candidates.add(new Candidate(defaultName, defaultOf(key), ConfigSource.DEFAULT));
        return new ConfigValue(key, candidates);
    }

    public ConfigValue brokerValue(String name) {
        ConfigKey key = BrokerConfigs.key(name);
        var candidates = new ArrayList<Candidate>();
        addBrokerValues(candidates, new Synonym(name, 1));
        candidates.add(new Candidate(name, defaultOf(key), ConfigSource.DEFAULT));
        return new ConfigValue(key, candidates);
    }

    /**
     * A broker's setting together with its synonyms, under the name and in the unit of the first:
     * {@code log.retention.ms} for {@code log.retention.hours}.
     */
    public ConfigValue combinedValue(String name) {
        List<Synonym> synonyms = BrokerConfigs.synonymsOf(name);
        ConfigKey key = BrokerConfigs.key(synonyms.getFirst().name());
        return new ConfigValue(key, candidates(key, synonyms));
    }

    /**
     * As {@link #combinedValue}, but each value is in the unit of its own name, and the default is
     * that of the weakest synonym.
     */
    public List<Candidate> describedCandidates(String name) {
        List<Synonym> unconverted =
                BrokerConfigs.synonymsOf(name).stream()
                        .map(each -> new Synonym(each.name(), 1))
                        .toList();
        return candidates(BrokerConfigs.key(unconverted.getLast().name()), unconverted);
    }

    private List<Candidate> candidates(ConfigKey key, List<Synonym> synonyms) {
        var candidates = new ArrayList<Candidate>();
        synonyms.forEach(synonym -> addBrokerValues(candidates, synonym));
        candidates.sort((a, b) -> a.source().compareTo(b.source()));
        candidates.add(new Candidate(key.name(), defaultOf(key), ConfigSource.DEFAULT));
        return candidates;
    }

    private String defaultOf(ConfigKey key) {
        return defaults.getOrDefault(key.name(), key.defaultValue());
    }

    public long topicLong(String topic, String name) {
        return Long.parseLong(topicValue(topic, name).value().strip());
    }

    public int topicInt(String topic, String name) {
        return Integer.parseInt(topicValue(topic, name).value().strip());
    }

    public double topicDouble(String topic, String name) {
        return Double.parseDouble(topicValue(topic, name).value().strip());
    }

    public boolean topicBoolean(String topic, String name) {
        return Boolean.parseBoolean(topicValue(topic, name).value().strip());
    }

    public String topicText(String topic, String name) {
        return topicValue(topic, name).value();
    }

    /** The trimmed elements of a list setting; empty for an empty list. */
    public List<String> topicList(String topic, String name) {
        return words(topicValue(topic, name));
    }

    /** The trimmed elements of a broker's list setting. */
    public List<String> brokerList(String name) {
        return words(brokerValue(name));
    }

    private static List<String> words(ConfigValue list) {
        return Arrays.stream(list.value().split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    public int brokerInt(String name) {
        return Integer.parseInt(brokerValue(name).value().strip());
    }

    public long brokerLong(String name) {
        return Long.parseLong(brokerValue(name).value().strip());
    }

    public double brokerDouble(String name) {
        return Double.parseDouble(brokerValue(name).value().strip());
    }

    public boolean brokerBoolean(String name) {
        return Boolean.parseBoolean(brokerValue(name).value().strip());
    }

    private static boolean isSecret(String name) {
        ConfigKey key = BrokerConfigs.find(name);
        return key != null && key.isSecret();
    }

    private void addBrokerValues(List<Candidate> candidates, Synonym synonym) {
        add(candidates, synonym, onBroker, ConfigSource.DYNAMIC_BROKER);
        add(candidates, synonym, onAllBrokers, ConfigSource.DYNAMIC_ALL_BROKERS);
        add(candidates, synonym, properties, ConfigSource.STATIC_BROKER);
    }

    private static void add(
            List<Candidate> candidates,
            Synonym synonym,
            Map<String, String> values,
            ConfigSource source) {
        String value = values.get(synonym.name());
        if (value != null) {
            candidates.add(new Candidate(synonym.name(), synonym.convert(value), source));
        }
    }
}

package io.taffrail.kernel.config;

import io.taffrail.kernel.config.ConfigKey.Synonym;
import io.taffrail.kernel.config.ConfigValue.Candidate;
import io.taffrail.kernel.config.StateTopicConfigs.Requirement;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings that hold on one node: what a topic says, then what was set at run time on this
 * broker, then for all brokers, then {@link ClusterSettings}, then the properties file, then the
 * default. {@link StateTopicConfigs} limits the values of internal topics. Immutable; make a new
 * one for a new image.
 */
public final class EffectiveConfigs {

    private static final int NO_NODE = -1;

    private final MetadataImage image;
    private final Map<String, String> onBroker;
    private final Map<String, String> onAllBrokers;
    private final Map<String, String> properties;

    /**
     * @param nodeId whose run-time settings hold
     * @param properties the settings in that node's properties file
     */
    public EffectiveConfigs(MetadataImage image, int nodeId, Map<String, String> properties) {
        this.image = image;
        this.onBroker = image.configs(ConfigResource.broker(nodeId));
        this.onAllBrokers = image.configs(ConfigResource.ALL_BROKERS);
        this.properties = BrokerConfigs.known(properties);
        // A user who shows settings shows no password then, also where it is forgotten.
        this.properties.keySet().removeIf(EffectiveConfigs::isSecret);
        ClusterSettings.applyTo(
                this.properties, image, nodeId >= 0 && nodeId < NodeRole.FIRST_GATEWAY_ID);
    }

    /** The same, with what the node tells of itself. */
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
    }

    /** The same with that broker's dynamic settings. */
    public EffectiveConfigs onBroker(int brokerId) {
        return new EffectiveConfigs(
                this, image.configs(ConfigResource.broker(brokerId)), onAllBrokers);
    }

    /** The same if this broker, or all brokers, had these dynamic settings. */
    public EffectiveConfigs withOverrides(ConfigResource resource, Map<String, String> overrides) {
        return resource.equals(ConfigResource.ALL_BROKERS)
                ? new EffectiveConfigs(this, onBroker, overrides)
                : new EffectiveConfigs(this, overrides, onAllBrokers);
    }

    /**
     * The settings that hold in the whole cluster, whatever single nodes say: for what all nodes
     * must agree on. What was not set at run time is as the controllers' files say.
     */
    public static EffectiveConfigs ofCluster(MetadataImage image) {
        return new EffectiveConfigs(image, NO_NODE, image.configs(ConfigResource.CONTROLLERS));
    }

    /** The groups that have settings of their own. */
    public List<String> configuredGroups() {
        return image.configuredResources().stream()
                .filter(resource -> resource.type() == ConfigResource.Type.GROUP)
                .map(ConfigResource::name)
                .toList();
    }

    /** The value of a group's own setting, which is the broker's where the group has none. */
    public ConfigValue groupValue(String groupId, ConfigKey key) {
        return resourceValue(
                image.configs(ConfigResource.group(groupId)).get(key.name()),
                ConfigSource.GROUP_OVERRIDE,
                key);
    }

    /** A setting of the topic, which need not exist. */
    public ConfigValue topicValue(String topic, String name) {
        return topicValue(topic, TopicConfigs.key(name));
    }

    public ConfigValue topicValue(String topic, ConfigKey key) {
        return topicValue(topic, image.configs(ConfigResource.topic(topic)), key);
    }

    /** The same if the topic had these overrides. */
    public ConfigValue topicValue(String topic, Map<String, String> own, ConfigKey key) {
        ConfigValue value = topicValue(own, key);
        Requirement required = StateTopicConfigs.requirement(topic, key.name());
        if (required == null || isElectedByEarlierRules(key)) {
            return value;
        }
        var candidates = new ArrayList<>(value.candidates());
        Candidate usual = candidates.removeLast();
        candidates.removeIf(each -> !required.allows(each.value(), each.source()));
        candidates.add(new Candidate(usual.name(), required.value(), ConfigSource.DEFAULT));
        return new ConfigValue(key, candidates);
    }

    /** Controllers of two releases must elect the same leader. */
    private boolean isElectedByEarlierRules(ConfigKey key) {
        return key.name().equals(TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE)
                && image.featureLevel(RulesLevels.FEATURE) < RulesLevels.CLEAN_STATE_ELECTIONS;
    }

    /** The setting of a topic that has, or would have, these settings of its own. */
    public ConfigValue topicValue(Map<String, String> own, ConfigKey key) {
        return resourceValue(own.get(key.name()), ConfigSource.TOPIC_OVERRIDE, key);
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
        // Sources first, then the order of synonyms within one: the sort keeps equal ones in place.
        candidates.sort((a, b) -> a.source().compareTo(b.source()));
        String defaultName =
                key.brokerSynonyms().isEmpty()
                        ? key.name()
                        : key.brokerSynonyms().getFirst().name();
        candidates.add(new Candidate(defaultName, key.defaultValue(), ConfigSource.DEFAULT));
        return new ConfigValue(key, candidates);
    }

    public ConfigValue brokerValue(String name) {
        ConfigKey key = BrokerConfigs.key(name);
        var candidates = new ArrayList<Candidate>();
        addBrokerValues(candidates, new Synonym(name, 1));
        candidates.add(new Candidate(name, key.defaultValue(), ConfigSource.DEFAULT));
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
        candidates.add(new Candidate(key.name(), key.defaultValue(), ConfigSource.DEFAULT));
        return candidates;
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

    /** The words of a list, without the spaces around them; empty for an empty list. */
    public List<String> topicList(String topic, String name) {
        return words(topicValue(topic, name));
    }

    /** The same of a broker's setting. */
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

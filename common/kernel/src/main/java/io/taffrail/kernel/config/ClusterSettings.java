package io.taffrail.kernel.config;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives one value for each {@link DataSetting} from the brokers' static settings (decision 35).
 * Deterministic, without I/O.
 */
public final class ClusterSettings {

    /** Holds the result of {@link #resolve}. */
    public static final ConfigResource RESOLVED = resource("cluster");

    /**
     * Holds the defaults that follow the number of brokers. Every configured value overrides them.
     */
    public static final ConfigResource DEFAULTS = resource("defaults");

    /** Holds the default {@code min.insync.replicas} of single topics, by topic id. */
    public static final ConfigResource MINIMUMS = resource("minimums");

    /**
     * @param brokers the broker IDs, grouped by their value
     */
    public record Conflict(String name, Map<String, List<Integer>> brokers, String applied) {

        public String describe() {
            return "brokers disagree on %s (%s), so %s applies"
                    .formatted(
                            name,
                            brokers.entrySet().stream()
                                    .map(each -> show(each.getKey()) + " on " + each.getValue())
                                    .collect(Collectors.joining(", ")),
                            show(applied));
        }

        public String remedy() {
            return BrokerConfigs.key(name).use().isChangeable()
                    ? "Restart the brokers with the same value, or set %s for the whole cluster (docs/reference/settings.md)."
                            .formatted(name)
                    : "Restart the brokers with the same value.";
        }
    }

    /** A dynamic value of one broker, which does not follow its partitions to other brokers. */
    public record BrokerOverride(String name, int broker, String value, String shared) {

        public String describe() {
            return "%s is set dynamically to %s on broker %d, but the cluster's value is %s"
                    .formatted(name, show(value), broker, show(shared));
        }

        public String remedy() {
            return "Set that value for the whole cluster, or delete it from broker %d (docs/reference/settings.md)."
                    .formatted(broker);
        }
    }

    private ClusterSettings() {}

    /** Holds the settings that the broker was last started with. */
    public static ConfigResource declaredBy(int brokerId) {
        return resource("declared/" + brokerId);
    }

    /**
     * Holds the cluster's values from the time when the broker was added, unless it declares
     * others.
     */
    public static ConfigResource inheritedBy(int brokerId) {
        return resource("inherited/" + brokerId);
    }

    /** A key of {@link #ofTopic}: the topic is no longer compacted, but may have been. */
    public static final String COMPACTED = "compacted";

    /** Holds what the controller remembers about a topic. */
    public static ConfigResource ofTopic(UUID topicId) {
        return resource("topic/" + topicId);
    }

    private static ConfigResource resource(String name) {
        return new ConfigResource(ConfigResource.Type.CONTROLLER, name);
    }

    public static boolean isOwn(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.CONTROLLER && !resource.name().isEmpty();
    }

    /** False while a controller replays commands that were stored before these rules existed. */
    public static boolean areSupported(MetadataImage image) {
        return image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.CLUSTER_SETTINGS;
    }

    /** The data settings among a node's properties, each under its highest-precedence name. */
    public static Map<String, String> declaredIn(Map<String, String> properties) {
        var declared = new TreeMap<String, String>();
        DataSetting.ALL.forEach(
                setting -> declared.compute(setting.name(), (_, _) -> setting.in(properties)));
        return declared;
    }

    /** The cluster's value of each setting that any broker has. */
    public static Map<String, String> resolve(MetadataImage image) {
        var resolved = new TreeMap<String, String>();
        for (DataSetting setting : DataSetting.ALL) {
            if (setting.isSharedIn(image)) {
                resolved.compute(
                        setting.name(),
                        (_, _) -> resolve(setting, values(image, setting).values()));
            }
        }
        return resolved;
    }

    private static @Nullable String resolve(
            DataSetting setting, Collection<@Nullable String> values) {
        if (values.stream().allMatch(Objects::isNull)) {
            return null;
        }
        return values.stream()
                .filter(value ->
                        value != null || setting.choice() != DataSetting.Choice.LARGEST_GIVEN)
                .map(setting::orDefault)
                .reduce(setting::choose)
                .orElseThrow();
    }

    /**
     * By broker ID. Only nodes with all roles affect the settings that controllers and gateways
     * apply.
     */
    private static Map<Integer, @Nullable String> values(MetadataImage image, DataSetting setting) {
        String members =
                ","
                        + image.configs(ConfigResource.ALL_BROKERS)
                                .getOrDefault(RebalanceConfigs.MEMBERS, "");
        Map<Integer, @Nullable String> values = new TreeMap<>();
        for (NodeImage node : image.nodes()) {
            if (node.role() == NodeRole.BROKER
                    && (setting.isOfLogs() || members.contains("," + node.id() + "@"))) {
                String declared = image.configs(declaredBy(node.id())).get(setting.name());
                values.put(
                        node.id(),
                        declared != null
                                ? declared
                                : image.configs(inheritedBy(node.id())).get(setting.name()));
            }
        }
        return values;
    }

    /**
     * Replaces a node's values with the cluster's.
     *
     * @param isBroker a broker's own values still count, because the controller may not have them
     *     yet
     */
    static void applyTo(Map<String, String> properties, MetadataImage image, boolean isBroker) {
        Map<String, String> resolved = image.configs(RESOLVED);
        for (DataSetting setting : DataSetting.ALL) {
            String shared = resolved.get(setting.name());
            if (shared != null) {
                String own = setting.in(properties);
                String value = isBroker && own != null ? setting.choose(shared, own) : shared;
                if (!value.equals(own)) {
                    setting.synonyms().forEach(synonym -> properties.remove(synonym.name()));
                    properties.put(setting.name(), value);
                }
            }
        }
    }

    public static List<Conflict> conflicts(MetadataImage image) {
        var conflicts = new ArrayList<Conflict>();
        for (DataSetting setting : DataSetting.ALL) {
            String applied = image.configs(RESOLVED).get(setting.name());
            if (applied != null && canConflict(image, setting)) {
                var brokers = new TreeMap<String, List<Integer>>();
                values(image, setting)
                        .forEach((id, value) ->
                                brokers.computeIfAbsent(
                                                setting.orDefault(value), _ -> new ArrayList<>())
                                        .add(id));
                if (brokers.size() > 1) {
                    conflicts.add(new Conflict(setting.name(), brokers, applied));
                }
            }
        }
        return conflicts;
    }

    /** The brokers whose logs use a different value than a new broker's would. */
    public static List<BrokerOverride> overrides(MetadataImage image) {
        Map<String, String> cluster = staticValues(image);
        cluster.putAll(declaredIn(image.configs(ConfigResource.ALL_BROKERS)));
        var overrides = new ArrayList<BrokerOverride>();
        for (NodeImage node : image.nodes()) {
            for (DataSetting setting : DataSetting.ALL) {
                String own = setting.in(image.configs(ConfigResource.broker(node.id())));
                String shared = setting.orDefault(cluster.get(setting.name()));
                if (node.role() == NodeRole.BROKER
                        && setting.isOfLogs()
                        && own != null
                        && !own.equals(shared)) {
                    overrides.add(new BrokerOverride(setting.name(), node.id(), own, shared));
                }
            }
        }
        return overrides;
    }

    private static Map<String, String> staticValues(MetadataImage image) {
        Map<String, String> values = declaredIn(image.configs(ConfigResource.CONTROLLERS));
        values.putAll(image.configs(RESOLVED));
        return values;
    }

    /** Why a broker must not be removed: a value applies only because of it. */
    public static Optional<String> removalRejection(MetadataImage image, int brokerId) {
        for (DataSetting setting : DataSetting.ALL) {
            String applied = image.configs(RESOLVED).get(setting.name());
            Map<Integer, @Nullable String> values = values(image, setting);
            if (applied == null || !values.containsKey(brokerId) || !canConflict(image, setting)) {
                continue;
            }
            values.keySet()
                    .removeIf(id -> id == brokerId || RebalanceConfigs.isDecommissioned(image, id));
            String after = setting.orDefault(resolve(setting, values.values()));
            if (!values.isEmpty() && !after.equals(applied)) {
                return Optional.of(
                        "Removing broker %d would change %s from %s to %s. First restart another broker with the current value%s."
                                .formatted(
                                        brokerId,
                                        setting.name(),
                                        show(applied),
                                        show(after),
                                        setting.key().use().isChangeable()
                                                ? ", or set either value for the whole cluster"
                                                : ""));
            }
        }
        return Optional.empty();
    }

    /**
     * Why a node is too old to join. Its controller would become a voter, and then stop on the
     * metadata.
     *
     * @param properties they have the node's highest level, unless its release is older still
     */
    public static Optional<String> joinLevelRejection(
            MetadataImage image, @Nullable Map<String, String> properties) {
        String highest = properties == null ? "" : properties.getOrDefault(RulesLevels.FEATURE, "");
        return highest.matches("\\d{1,4}") && Integer.parseInt(highest) >= image.rulesLevel()
                ? Optional.empty()
                : Optional.of(
                        "The new node does not support %s level %d. Upgrade it to the cluster's version."
                                .formatted(RulesLevels.FEATURE, image.rulesLevel()));
    }

    /** Why a node must not join with these settings, with both values and the remedy. */
    public static Optional<String> joinRejection(
            MetadataImage image, Map<String, String> properties) {
        List<BrokerOverride> overrides = overrides(image);
        if (!overrides.isEmpty()) {
            return Optional.of(
                    overrides.getFirst().describe() + ". " + overrides.getFirst().remedy());
        }
        Map<String, String> cluster = staticValues(image);
        var differences = new ArrayList<String>();
        for (DataSetting setting : DataSetting.ALL) {
            String own = setting.in(properties);
            String shared = setting.orDefault(cluster.get(setting.name()));
            if (own != null
                    && canConflict(image, setting)
                    && !setting.orDefault(own).equals(shared)) {
                differences.add(
                        "%s is %s on the new node and %s in the cluster"
                                .formatted(
                                        setting.name(),
                                        show(setting.orDefault(own)),
                                        show(shared)));
            }
        }
        return differences.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        String.join("; ", differences)
                                + ". Start the node without these settings, so that it inherits them.");
    }

    /**
     * A dynamic value overrides all others. {@code taffrail up} of the previous release sets the
     * offsets topic's factor itself.
     */
    private static boolean canConflict(MetadataImage image, DataSetting setting) {
        return setting.in(image.configs(ConfigResource.ALL_BROKERS)) == null
                && !setting.name().equals(CoordinatorConfigs.OFFSETS_TOPIC_REPLICATION_FACTOR);
    }

    /** A setting that some broker would apply differently if it used only its own properties. */
    public static Optional<String> notDeclaredByAll(MetadataImage image) {
        return DataSetting.ALL.stream()
                .filter(setting -> canConflict(image, setting))
                .filter(setting ->
                        values(image, setting).keySet().stream()
                                .map(id ->
                                        setting.orDefault(
                                                setting.in(image.configs(declaredBy(id)))))
                                .anyMatch(own ->
                                        !own.equals(
                                                setting.orDefault(
                                                        setting.in(image.configs(RESOLVED))))))
                .map(DataSetting::name)
                .findFirst();
    }

    private static String show(String value) {
        return value.isEmpty() ? "an empty value" : value;
    }
}

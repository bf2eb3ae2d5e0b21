package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.atLeast;
import static io.taffrail.kernel.config.ConfigConstraint.oneOf;
import static io.taffrail.kernel.config.ConfigType.INT;
import static io.taffrail.kernel.config.ConfigType.LIST;
import static io.taffrail.kernel.config.ConfigType.STRING;

import io.taffrail.kernel.config.GroupConfigs.Limits;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The group and broker settings of streams groups (KIP-1071), with the names and defaults of Kafka
 * 4.4.
 */
public final class StreamsConfigs {
    public static final String STANDBYS = "streams.num.standby.replicas";
    public static final String INITIAL_DELAY_MS = "streams.initial.rebalance.delay.ms";
    public static final String TAGS = "streams.rack.aware.assignment.tags";
    public static final String MAX_STANDBYS = "group.streams.max.standby.replicas";
    public static final String MAX_SIZE = "group.streams.max.size";
    public static final Limits SESSION_TIMEOUT =
            new Limits(
                    "streams.session.timeout.ms",
                    "group.streams.session.timeout.ms",
                    "group.streams.min.session.timeout.ms",
                    "group.streams.max.session.timeout.ms");
    public static final Limits HEARTBEAT_INTERVAL =
            new Limits(
                    "streams.heartbeat.interval.ms",
                    "group.streams.heartbeat.interval.ms",
                    "group.streams.min.heartbeat.interval.ms",
                    "group.streams.max.heartbeat.interval.ms");

    /** A group setting whose default is a broker setting. */
    private record Inherited(
            String name,
            String brokerName,
            ConfigType type,
            Object defaultValue,
            ConfigConstraint range,
            String text) {}

    private static final List<Inherited> INHERITED =
            List.of(
                    new Inherited(
                            SESSION_TIMEOUT.key(),
                            SESSION_TIMEOUT.brokerDefault(),
                            INT,
                            45_000,
                            atLeast(1),
                            "How long the coordinator waits for a heartbeat before it removes a streams group member, in milliseconds."),
                    new Inherited(
                            HEARTBEAT_INTERVAL.key(),
                            HEARTBEAT_INTERVAL.brokerDefault(),
                            INT,
                            5_000,
                            atLeast(1),
                            "The heartbeat interval of streams group members, in milliseconds."),
                    new Inherited(
                            STANDBYS,
                            "group.streams.num.standby.replicas",
                            INT,
                            0,
                            atLeast(0),
                            "How many other instances keep a copy of each task's state."),
                    new Inherited(
                            INITIAL_DELAY_MS,
                            "group.streams.initial.rebalance.delay.ms",
                            INT,
                            3_000,
                            atLeast(0),
                            "How long an empty streams group waits for more members before it assigns tasks, in milliseconds."),
                    new Inherited(
                            TAGS,
                            "group.streams.rack.aware.assignment.tags",
                            LIST,
                            "",
                            any(),
                            "The client tags whose absence a streams group reports to a member. They do not affect the assignment."));

    private StreamsConfigs() {}

    /** Whether the setting is unknown below {@link RulesLevels#STREAMS_GROUPS}. */
    public static boolean contains(String name) {
        return name.startsWith("streams.") || name.startsWith("group.streams.");
    }

    static Optional<String> violation(Map<String, String> settings, EffectiveConfigs cluster) {
        String standbys = settings.get(STANDBYS);
        return standbys == null
                        || Integer.parseInt(standbys.strip()) <= cluster.brokerInt(MAX_STANDBYS)
                ? Optional.empty()
                : Optional.of(
                        "%s %s is above %s %d: decrease it"
                                .formatted(
                                        STANDBYS,
                                        standbys,
                                        MAX_STANDBYS,
                                        cluster.brokerInt(MAX_STANDBYS)));
    }

    static ConfigCatalogue.Builder addToGroup(ConfigCatalogue.Builder catalogue) {
        for (Inherited each : INHERITED) {
            catalogue.with(
                    each.name,
                    each.type,
                    each.defaultValue,
                    each.range,
                    each.text,
                    each.brokerName);
        }
        return catalogue
                .with(
                        "streams.assignor.name",
                        STRING,
                        "sticky",
                        oneOf("sticky"),
                        "The assignor of a streams group's tasks.")
                .with(
                        new ConfigKey(
                                "streams.assignment.interval.ms",
                                INT,
                                "1000",
                                atLeast(0),
                                "Accepted for compatibility with Kafka; it has no effect, because tasks are assigned as soon as membership changes.",
                                List.of(),
                                ConfigUse.NONE_WHILE_RUNNING));
    }

    static void addToBroker(ConfigCatalogue.Builder catalogue) {
        for (Inherited each : INHERITED) {
            catalogue.with(each.brokerName, each.type, each.defaultValue, each.range, each.text);
        }
        addLimits(catalogue, SESSION_TIMEOUT, 45_000, 60_000);
        addLimits(catalogue, HEARTBEAT_INTERVAL, 5_000, 15_000);
        catalogue
                .with(MAX_STANDBYS, INT, 2, atLeast(0), "The maximum of " + STANDBYS + ".")
                .with(
                        MAX_SIZE,
                        INT,
                        Integer.MAX_VALUE,
                        atLeast(1),
                        "The maximum number of members in a streams group. Each stream thread is a member.")
                .with(
                        "group.streams.assignors",
                        LIST,
                        "sticky",
                        oneOf("sticky"),
                        "The available assignors of streams groups.");
    }

    private static void addLimits(
            ConfigCatalogue.Builder catalogue, Limits names, int min, int max) {
        catalogue
                .with(names.min(), INT, min, atLeast(1), "The minimum of " + names.key() + ".")
                .with(names.max(), INT, max, atLeast(1), "The maximum of " + names.key() + ".");
    }
}

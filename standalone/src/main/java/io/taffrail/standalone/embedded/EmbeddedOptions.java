package io.taffrail.standalone.embedded;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The options of an embedded cluster, as described in {@link EmbeddedTaffrail}.
 *
 * @throws IllegalArgumentException if an option is invalid, with a message that names it
 */
record EmbeddedOptions(
        List<String> topics,
        int partitions,
        Map<String, String> brokerProperties,
        String bootstrapServersProperty,
        String httpUrlProperty,
        int kafkaPort,
        int httpPort,
        String setup,
        Map<String, String> variables) {

    private static final String PARTITIONS = "num.partitions";
    private static final int PORT_MAX = 65_535;

    @EmbeddedTaffrail
    private static final class Defaults {}

    EmbeddedOptions {
        topics = List.copyOf(topics);
        brokerProperties = Map.copyOf(brokerProperties);
        variables = Map.copyOf(variables);
        requirePort("kafkaPort", kafkaPort);
        requirePort("httpPort", httpPort);
        if (partitions < 1) {
            throw new IllegalArgumentException(
                    "partitions = " + partitions + ": must be at least 1");
        }
        if (new HashSet<>(topics).size() < topics.size()) {
            throw new IllegalArgumentException(
                    "topics = " + topics + ": list each topic only once");
        }
        if (brokerProperties.containsKey(PARTITIONS)) {
            throw new IllegalArgumentException(
                    "brokerProperties contains "
                            + PARTITIONS
                            + ": use the partitions attribute instead");
        }
    }

    private static void requirePort(String option, int port) {
        if (port < 0 || port > PORT_MAX) {
            throw new IllegalArgumentException(
                    "%s = %d: use a port from 1 to %d, or 0 for any free port"
                            .formatted(option, port, PORT_MAX));
        }
    }

    static EmbeddedOptions defaults() {
        EmbeddedTaffrail annotation = Defaults.class.getAnnotation(EmbeddedTaffrail.class);
        return of(Objects.requireNonNull(annotation));
    }

    static EmbeddedOptions of(EmbeddedTaffrail annotation) {
        return new EmbeddedOptions(
                Arrays.asList(annotation.topics()),
                annotation.partitions(),
                properties("brokerProperties", annotation.brokerProperties()),
                annotation.bootstrapServersProperty(),
                annotation.httpUrlProperty(),
                annotation.kafkaPort(),
                annotation.httpPort(),
                annotation.apply(),
                properties("variables", annotation.variables()));
    }

    private static Map<String, String> properties(String attribute, String[] lines) {
        Map<String, String> properties = new LinkedHashMap<>();
        for (String line : lines) {
            int equals = line.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException(
                        attribute + " contains '" + line + "': use name=value");
            }
            properties.put(line.substring(0, equals).strip(), line.substring(equals + 1).strip());
        }
        return properties;
    }

    /** The options as arguments of {@code taffrail up}. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        arguments.addAll(List.of("--kafka-port", Integer.toString(kafkaPort)));
        arguments.addAll(List.of("--http-port", Integer.toString(httpPort)));
        arguments.addAll(List.of("--set", PARTITIONS + "=" + partitions));
        brokerProperties.forEach(
                (name, value) -> arguments.addAll(List.of("--set", name + "=" + value)));
        return arguments;
    }

    EmbeddedOptions withTopics(String... more) {
        List<String> all = new ArrayList<>(topics);
        all.addAll(Arrays.asList(more));
        return new EmbeddedOptions(
                all,
                partitions,
                brokerProperties,
                bootstrapServersProperty,
                httpUrlProperty,
                kafkaPort,
                httpPort,
                setup,
                variables);
    }

    EmbeddedOptions withPartitions(int count) {
        return new EmbeddedOptions(
                topics,
                count,
                brokerProperties,
                bootstrapServersProperty,
                httpUrlProperty,
                kafkaPort,
                httpPort,
                setup,
                variables);
    }

    EmbeddedOptions withBrokerProperty(String name, String value) {
        Map<String, String> all = new LinkedHashMap<>(brokerProperties);
        all.put(name, value);
        return new EmbeddedOptions(
                topics,
                partitions,
                all,
                bootstrapServersProperty,
                httpUrlProperty,
                kafkaPort,
                httpPort,
                setup,
                variables);
    }

    EmbeddedOptions withSetup(String file, Map<String, String> values) {
        return new EmbeddedOptions(
                topics,
                partitions,
                brokerProperties,
                bootstrapServersProperty,
                httpUrlProperty,
                kafkaPort,
                httpPort,
                file,
                values);
    }
}

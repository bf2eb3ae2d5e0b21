package io.taffrail.standalone.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A running single-node cluster, which deletes its data when it is closed. */
public final class EmbeddedCluster implements AutoCloseable {

    private final EmbeddedNodeProcess process;
    private final String dataDirectory;
    private final String bootstrapServers;
    private final String httpUrl;
    private final Map<String, @Nullable String> propertiesBefore = new LinkedHashMap<>();

    private EmbeddedCluster(EmbeddedNodeProcess process, List<String> node) {
        this.process = process;
        this.dataDirectory = node.get(0);
        this.bootstrapServers = node.get(1);
        this.httpUrl = node.get(2);
    }

    static EmbeddedCluster start(EmbeddedOptions options) throws Exception {
        EmbeddedNodeProcess process = EmbeddedNodeProcess.get();
        var cluster = new EmbeddedCluster(process, process.start(options.arguments()));
        try {
            for (String topic : options.topics()) {
                cluster.createTopic(topic, options.partitions());
            }
            if (!options.setup().isEmpty()) {
                cluster.apply(Path.of(options.setup()), options.variables());
            }
        } catch (Exception e) {
            cluster.close();
            throw e;
        }
        cluster.publish(options.bootstrapServersProperty(), cluster.bootstrapServers());
        cluster.publish(options.httpUrlProperty(), cluster.httpUrl());
        return cluster;
    }

    private void publish(String property, String value) {
        if (!property.isEmpty()) {
            propertiesBefore.put(property, System.getProperty(property));
            System.setProperty(property, value);
        }
    }

    /** The address for Kafka clients, such as {@code 127.0.0.1:41234}. */
    public String bootstrapServers() {
        return bootstrapServers;
    }

    /** The base URL for REST, SSE and WebSocket, such as {@code http://127.0.0.1:41235}. */
    public String httpUrl() {
        return httpUrl;
    }

    /** The data directory, which is deleted when the cluster is closed. */
    public Path dataDirectory() {
        return Path.of(dataDirectory);
    }

    /**
     * Creates a topic, and waits until it exists.
     *
     * @throws IllegalStateException if it cannot be created, with the cluster's reason
     */
    public void createTopic(String topic, int partitions) {
        try {
            new TopicRequest(topic, partitions).send(httpUrl());
        } catch (IOException e) {
            throw new UncheckedIOException("the embedded cluster is not responding", e);
        }
    }

    /**
     * Applies a set-up file, as {@code taffrail apply} does.
     *
     * @param variables they take precedence over the environment's
     * @throws IllegalStateException if it is not applied, with the line of each error
     */
    public void apply(Path file, Map<String, String> variables) {
        try {
            process.apply(dataDirectory, file, variables);
        } catch (IOException e) {
            throw new UncheckedIOException("the embedded cluster is not responding", e);
        }
    }

    /** Stops the cluster, deletes its data and restores the system properties. */
    @Override
    public void close() throws IOException {
        propertiesBefore.forEach((property, before) -> {
            if (before == null) {
                System.clearProperty(property);
            } else {
                System.setProperty(property, before);
            }
        });
        propertiesBefore.clear();
        process.stop(dataDirectory);
    }
}

package io.taffrail.systemtest.compaction;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.connector.policy.AllConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.runtime.Worker;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.distributed.DistributedHerder;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.storage.KafkaConfigBackingStore;
import org.apache.kafka.connect.storage.KafkaOffsetBackingStore;
import org.apache.kafka.connect.storage.KafkaStatusBackingStore;
import org.apache.kafka.connect.util.SharedTopicAdmin;

/**
 * A Kafka Connect worker in distributed mode, assembled as in Kafka's own main class but without
 * the HTTP server. All its state is in its three compacted topics.
 */
public final class ConnectWorker implements AutoCloseable {

    private static final long PATIENCE_S = 60;

    private final DistributedHerder herder;

    public ConnectWorker(String bootstrapServers) {
        Map<String, String> settings = settings(bootstrapServers);
        var plugins = new Plugins(settings);
        plugins.compareAndSwapWithDelegatingLoader();
        var config = new DistributedConfig(settings);
        var policy = new AllConnectorClientConfigOverridePolicy();
        var admin = new SharedTopicAdmin(new HashMap<>(config.originals()));
        var toJson = new JsonConverter();
        toJson.configure(Map.of("schemas.enable", "false"), true);
        var offsets = new KafkaOffsetBackingStore(admin, () -> "connect-", toJson);
        offsets.configure(config);
        var worker = new Worker("worker", Time.SYSTEM, plugins, config, offsets, policy);
        var statuses =
                new KafkaStatusBackingStore(
                        Time.SYSTEM, worker.getInternalValueConverter(), admin, "connect-");
        statuses.configure(config);
        var configs =
                new KafkaConfigBackingStore(
                        worker.getInternalValueConverter(),
                        config,
                        worker.configTransformer(),
                        admin,
                        "connect-");
        herder =
                new DistributedHerder(
                        config,
                        Time.SYSTEM,
                        worker,
                        config.kafkaClusterId(),
                        statuses,
                        configs,
                        "http://127.0.0.1:0/",
                        new RestClient(config),
                        policy,
                        List.of(),
                        admin);
        herder.start();
    }

    private static Map<String, String> settings(String bootstrapServers) {
        Map<String, String> settings = new HashMap<>();
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("group.id", "connect");
        settings.put("plugin.discovery", "service_load");
        settings.put("key.converter", "org.apache.kafka.connect.converters.LongConverter");
        settings.put("value.converter", "org.apache.kafka.connect.converters.LongConverter");
        settings.put("offset.flush.interval.ms", "200");
        for (String kind : List.of("config", "offset", "status")) {
            settings.put(kind + ".storage.topic", "connect-" + kind);
            settings.put(kind + ".storage.replication.factor", "-1");
            OftenCompacted.SETTINGS.forEach(
                    (name, value) -> settings.put(kind + ".storage." + name, value));
        }
        settings.put("offset.storage.partitions", "2");
        settings.put("status.storage.partitions", "2");
        return settings;
    }

    /** Creates the connector once this worker is the leader. */
    public void create(String connector, Map<String, String> settings) throws Exception {
        var created = new CompletableFuture<Object>();
        Map<String, String> named = new HashMap<>(settings);
        named.put("name", connector);
        herder.putConnectorConfig(
                connector,
                named,
                true,
                (failure, result) -> {
                    if (failure == null) {
                        created.complete(result);
                    } else {
                        created.completeExceptionally(failure);
                    }
                });
        created.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    /** The connectors that the worker has read from its topic. */
    List<String> connectors() throws Exception {
        var found = new CompletableFuture<List<String>>();
        herder.connectors((failure, names) -> {
            if (failure == null) {
                found.complete(List.copyOf(names));
            } else {
                found.completeExceptionally(failure);
            }
        });
        return found.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        herder.stop();
    }

    /** Settings for topics that roll a segment every second, and are compacted immediately. */
    static final class OftenCompacted {

        static final Duration SEGMENT = Duration.ofSeconds(1);
        static final Map<String, String> SETTINGS =
                Map.of(
                        "segment.ms",
                        Long.toString(SEGMENT.toMillis()),
                        "min.cleanable.dirty.ratio",
                        "0.01",
                        "delete.retention.ms",
                        "1000");

        private OftenCompacted() {}
    }
}

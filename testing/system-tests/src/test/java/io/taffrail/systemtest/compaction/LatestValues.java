package io.taffrail.systemtest.compaction;

import io.taffrail.systemtest.compaction.ConnectWorker.OftenCompacted;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.Stores;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka Streams application that keeps the latest value of each key. Its store is in memory, so
 * after a restart it is restored entirely from the compacted changelog.
 */
final class LatestValues implements AutoCloseable {

    private static final String STORE = "latest";

    private final KafkaStreams streams;

    /**
     * @param topic the input topic, which contains strings
     * @param directory the directory for its lock
     */
    LatestValues(String bootstrapServers, String topic, Path directory) {
        var settings = new Properties();
        settings.put("application.id", "latest-values");
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("state.dir", directory.toString());
        settings.put("commit.interval.ms", "200");
        settings.put("auto.offset.reset", "earliest");
        // It does not send a request to leave its group, so the next instance waits for this
        // timeout.
        settings.put("session.timeout.ms", "6000");
        OftenCompacted.SETTINGS.forEach((name, value) -> settings.put("topic." + name, value));
        var builder = new StreamsBuilder();
        builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .reduce(
                        (_, last) -> last,
                        Materialized.<String, String>as(Stores.inMemoryKeyValueStore(STORE))
                                .withKeySerde(Serdes.String())
                                .withValueSerde(Serdes.String()));
        streams = new KafkaStreams(builder.build(), settings);
        streams.start();
    }

    boolean isRunning() {
        return streams.state() == KafkaStreams.State.RUNNING;
    }

    /** Null for an unknown key. Available once the application is running. */
    @Nullable String of(String key) {
        return streams.store(
                        StoreQueryParameters.fromNameAndType(
                                STORE, QueryableStoreTypes.<String, String>keyValueStore()))
                .get(key);
    }

    @Override
    public void close() {
        streams.close();
    }
}

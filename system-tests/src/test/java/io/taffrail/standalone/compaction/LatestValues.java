package io.taffrail.standalone.compaction;

import io.taffrail.standalone.compaction.ConnectWorker.OftenCompacted;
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
 * An application of Kafka Streams that remembers the last value of each key. Its store is in
 * memory, so after a start all of it comes from the compacted changelog.
 */
final class LatestValues implements AutoCloseable {

    private static final String STORE = "latest";

    private final KafkaStreams streams;

    /**
     * @param topic its input, of texts
     * @param directory for its lock
     */
    LatestValues(String bootstrapServers, String topic, Path directory) {
        var settings = new Properties();
        settings.put("application.id", "latest-values");
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("state.dir", directory.toString());
        settings.put("commit.interval.ms", "200");
        settings.put("auto.offset.reset", "earliest");
        // It leaves its group without a word, and the next one waits for that long.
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

    /** Null for a key that it does not know; once it runs. */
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

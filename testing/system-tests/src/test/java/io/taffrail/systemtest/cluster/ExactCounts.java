package io.taffrail.systemtest.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.Stores;

/**
 * A Kafka Streams application with {@code exactly_once_v2}. It joins sales with the region of their
 * shop, and counts them by region and window. Each result is written to a topic.
 */
final class ExactCounts implements AutoCloseable {

    static final String SALES = "sales";
    static final String SHOPS = "shops";

    /** One record for each sale: its number, keyed by its region. */
    static final String JOINED = "sales-by-region";

    /** The latest count under the key REGION@WINDOW. */
    static final String COUNTS = "counts-by-region";

    static final long WINDOW_MS = 10_000;

    /** One partition may be read long after the others, and none of its sales may be dropped. */
    private static final Duration GRACE = Duration.ofHours(1);

    private final KafkaStreams streams;

    ExactCounts(String bootstrapServers, Path directory) {
        var settings = new Properties();
        settings.put("application.id", "exact-counts");
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("state.dir", directory.toString());
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("commit.interval.ms", "100");
        settings.put("num.stream.threads", "2");
        settings.put("replication.factor", "3");
        settings.put("auto.offset.reset", "earliest");
        settings.put("session.timeout.ms", "6000");
        streams = new KafkaStreams(topology().build(), settings);
        streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }

    private static StreamsBuilder topology() {
        var window = Duration.ofMillis(WINDOW_MS);
        var builder = new StreamsBuilder();
        var texts = Consumed.with(Serdes.String(), Serdes.String());
        var shops =
                builder.table(
                        SHOPS,
                        texts,
                        Materialized.<String, String>as(Stores.inMemoryKeyValueStore("shops"))
                                .withKeySerde(Serdes.String())
                                .withValueSerde(Serdes.String()));
        var joined =
                builder.stream(SALES, texts)
                        .join(shops, (sale, region) -> region + " " + sale)
                        .map((_, text) -> {
                            String[] words = text.split(" ");
                            return KeyValue.pair(words[0], words[1]);
                        });
        joined.to(JOINED, Produced.with(Serdes.String(), Serdes.String()));
        joined.groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeAndGrace(window, GRACE))
                .count(
                        Materialized.<String, Long>as(
                                        Stores.inMemoryWindowStore(
                                                "counts", GRACE.multipliedBy(2), window, false))
                                .withKeySerde(Serdes.String())
                                .withValueSerde(Serdes.Long()))
                .toStream()
                .map((region, count) ->
                        KeyValue.pair(
                                region.key() + "@" + region.window().start(), count.toString()))
                .to(COUNTS, Produced.with(Serdes.String(), Serdes.String()));
        return builder;
    }

    boolean isRunning() {
        return streams.state() == KafkaStreams.State.RUNNING;
    }

    @Override
    public void close() {
        streams.close(Duration.ofSeconds(20));
    }
}

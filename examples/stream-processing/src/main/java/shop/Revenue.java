package shop;

import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers;

/** Adds up what each product has earned. */
public final class Revenue {

    private static final String SERVERS = "localhost:9092";

    private Revenue() {}

    public static void main(String[] arguments) {
        var streams = new KafkaStreams(sums(), settings());
        streams.setStateListener((state, before) -> {
            if (state == KafkaStreams.State.RUNNING) {
                System.out.println(
                        "Running: reading the topic sales and writing the table revenue");
            }
        });
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    /** The key of a sale is the product, and its value the price in euros. */
    private static Topology sums() {
        var builder = new StreamsBuilder();
        builder.stream("sales", Consumed.with(Serdes.String(), Serdes.String()))
                .filter((product, eur) -> eur != null && eur.matches("\\d{1,9}"))
                .mapValues(eur -> Long.parseLong(eur))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                .reduce(Long::sum)
                .toStream()
                .mapValues(eur -> Long.toString(eur))
                .to("revenue", Produced.with(Serdes.String(), Serdes.String()));
        return builder.build();
    }

    private static Properties settings() {
        var settings = new Properties();
        settings.put("application.id", "revenue");
        settings.put("bootstrap.servers", SERVERS);
        settings.put("group.protocol", System.getenv().getOrDefault("GROUP_PROTOCOL", "classic"));
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("dsl.store.suppliers.class", InMemoryDslStoreSuppliers.class);
        // For so long a program that was killed keeps its share of the work, and its transaction.
        settings.put("session.timeout.ms", 6000);
        settings.put("producer.transaction.timeout.ms", 6000);
        return settings;
    }
}

package io.taffrail.systemtest.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers;

/**
 * An instance of an exactly-once application in a streams group, which joins each order with its
 * payment. It is a process, so that it can be killed.
 */
final class PaymentJoin implements AutoCloseable {
    static final String GROUP = "pairs";

    private final Process process;

    PaymentJoin(Properties connection, Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve("client.properties");
        try (var out = Files.newBufferedWriter(file)) {
            connection.store(out, null);
        }
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Xmx256m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                PaymentJoin.class.getName(),
                                file.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
    }

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0]);
        var settings = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            settings.load(in);
        }
        settings.put("application.id", GROUP);
        settings.put("group.protocol", "streams");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("replication.factor", "3");
        settings.put("state.dir", file.resolveSibling("state").toString());
        settings.put("dsl.store.suppliers.class", InMemoryDslStoreSuppliers.class);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);

        var builder = new StreamsBuilder();
        // A payment names its order in the value, so it is repartitioned.
        var payments = builder.<String, String>stream("payments").selectKey((_, order) -> order);
        builder.<String, String>stream("orders")
                .join(
                        payments,
                        (order, payment) -> order + "+" + payment,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1)))
                .to("paid");
        var streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}

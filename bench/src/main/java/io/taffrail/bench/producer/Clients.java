package io.taffrail.bench.producer;

import io.taffrail.bench.Server;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** The topic and the clients of one load on one server, which stay open for all its rounds. */
final class Clients {
    private static final long BACKLOG_BYTES = 1_000_000_000;

    /** Lets the rounds at 30 MB/s include a roll of each of six partitions. */
    private static final int PACED_SEGMENT_BYTES = 128 << 20;

    private static final int BUFFER_BYTES = 32 << 20;
    private static final int ALL_BUFFERS_BYTES = 200 << 20;
    private static final int RECORDS_PER_TURN = 16;
    private static final long PAUSE_NS = 1_000_000;

    private final Server server;
    private final Traffic traffic;
    private final Properties settings;
    private final String topic = "load-" + System.nanoTime();
    private final byte[][] values;
    private final Recorder acknowledgements = new Recorder(3);
    private final List<KafkaProducer<byte[], byte[]>> producers = new ArrayList<>();
    private final TopicReader reader;
    private volatile @Nullable Exception failure;

    Clients(Server server, Traffic traffic, Properties common, int partitions, int replicas)
            throws ExecutionException, InterruptedException {
        this.server = server;
        this.traffic = traffic;
        settings = (Properties) common.clone();
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, server.bootstrap());
        var configs = new HashMap<String, String>();
        configs.put("min.insync.replicas", String.valueOf(replicas / 2 + 1));
        if (server.name().equals("synced Kafka")) {
            configs.put("flush.messages", "1");
        }
        if (traffic.isPaced()) {
            configs.put("segment.bytes", String.valueOf(PACED_SEGMENT_BYTES));
        }
        try (Admin admin = Admin.create(settings)) {
            var created = new NewTopic(topic, partitions, (short) replicas).configs(configs);
            admin.createTopics(List.of(created)).all().get();
        }
        var random = new Random(1);
        values = new byte[64][traffic.recordBytes()];
        for (byte[] value : values) {
            random.nextBytes(value);
            if (traffic.isCompressed()) {
                Arrays.fill(value, value.length / 2, value.length, (byte) 0);
            }
        }
        settings.put("compression.type", traffic.isCompressed() ? "lz4" : "none");
        // The producers share one heap.
        settings.putIfAbsent(
                "buffer.memory", Math.min(BUFFER_BYTES, ALL_BUFFERS_BYTES / traffic.producers()));
        for (int i = 0; i < traffic.producers(); i++) {
            producers.add(
                    new KafkaProducer<>(
                            settings, new ByteArraySerializer(), new ByteArraySerializer()));
        }
        // A server may create a partition's files at its first record.
        for (int partition = 0; partition < partitions; partition++) {
            send(partition, 0);
        }
        awaitAcknowledgements();
        reader = new TopicReader(settings, topic);
        reader.stopAfter(partitions);
        reader.read();
    }

    Server server() {
        return server;
    }

    /** The figures of one round, by name. */
    Map<String, Double> round(int seconds)
            throws IOException, InterruptedException, ExecutionException {
        return traffic.reader() == Traffic.Reader.BEHIND ? readBacklog() : produce(seconds);
    }

    private Map<String, Double> readBacklog() throws IOException, InterruptedException {
        long records = sendUntil(Long.MAX_VALUE, BACKLOG_BYTES / traffic.recordBytes());
        Server.run("sync");
        long beganNs = System.nanoTime();
        reader.stopAfter(records);
        reader.read();
        return Map.of("MB/s", megabytes(records) / secondsSince(beganNs));
    }

    private Map<String, Double> produce(int seconds)
            throws IOException, InterruptedException, ExecutionException {
        Server.run("sync");
        Server.Counters before = server.counters();
        Usage earlier = Usage.of(server);
        acknowledgements.reset();
        CompletableFuture<Histogram> received =
                traffic.reader() == Traffic.Reader.TAIL
                        ? CompletableFuture.supplyAsync(
                                reader::read, task -> Thread.ofPlatform().daemon().start(task))
                        : null;
        long beganNs = System.nanoTime();
        long records = sendUntil(seconds * 1_000_000_000L, Long.MAX_VALUE);
        reader.stopAfter(records);
        Histogram endToEnd = received == null ? null : received.get();
        double sendingSeconds = secondsSince(beganNs);
        Server.run("sync");
        double writingSeconds = secondsSince(beganNs);
        Server.Counters after = server.counters();

        var figures = new LinkedHashMap<String, Double>();
        figures.put("MB/s", megabytes(records) / sendingSeconds);
        if (traffic.isPaced()) {
            addLatencies(figures, "produce", acknowledgements.getIntervalHistogram());
            if (endToEnd != null) {
                addLatencies(figures, "end to end", endToEnd);
            }
        } else {

            figures.put("MB/s with writeback", megabytes(records) / writingSeconds);
        }
        figures.put(
                "server CPU (ms/MB)", (after.cpuUs() - before.cpuUs()) / 1e3 / megabytes(records));
        figures.putAll(Usage.of(server).since(earlier, megabytes(records)));
        return figures;
    }

    private static void addLatencies(Map<String, Double> figures, String name, Histogram us) {
        figures.put(name + " p50 (ms)", us.getValueAtPercentile(50) / 1e3);
        figures.put(name + " p99 (ms)", us.getValueAtPercentile(99) / 1e3);
        figures.put(name + " maximum (ms)", us.getMaxValue() / 1e3);
    }

    /** Returns the number of records, once all are acknowledged. */
    private long sendUntil(long durationNs, long recordsMax) {
        double recordsPerNs = traffic.megabytesPerSecond() / 1e3 / traffic.recordBytes();
        long beganNs = System.nanoTime();
        long sent = 0;
        for (long elapsedNs = 0;
                elapsedNs < durationNs && sent < recordsMax;
                elapsedNs = System.nanoTime() - beganNs) {
            if (traffic.isPaced() && sent > elapsedNs * recordsPerNs) {
                LockSupport.parkNanos(PAUSE_NS);
                continue;
            }
            for (int i = 0; i < RECORDS_PER_TURN; i++) {
                send(null, sent++);
            }
        }
        awaitAcknowledgements();
        return sent;
    }

    private void send(@Nullable Integer partition, long number) {
        byte[] value = values[(int) (number % values.length)];
        byte[] key =
                traffic.hasKeys() ? ByteBuffer.allocate(Long.BYTES).putLong(number).array() : null;
        var producer = producers.get((int) (number / RECORDS_PER_TURN % producers.size()));
        long sentNs = traffic.isPaced() ? System.nanoTime() : 0;
        // The producer copies the value before it returns.
        ByteBuffer.wrap(value).putLong(sentNs);
        var unused =
                producer.send(
                        new ProducerRecord<>(topic, partition, key, value),
                        (_, error) -> {
                            if (error != null) {
                                failure = error;
                            } else if (traffic.isPaced()) {
                                acknowledgements.recordValue((System.nanoTime() - sentNs) / 1000);
                            }
                        });
    }

    private void awaitAcknowledgements() {
        producers.forEach(KafkaProducer::flush);
        if (failure != null) {
            throw new IllegalStateException(server.name() + " rejected a record", failure);
        }
    }

    private double megabytes(long records) {
        return records * traffic.recordBytes() / 1e6;
    }

    private static double secondsSince(long beganNs) {
        return (System.nanoTime() - beganNs) / 1e9;
    }

    void deleteTopic() throws ExecutionException, InterruptedException {
        producers.forEach(KafkaProducer::close);
        reader.close();
        try (Admin admin = Admin.create(settings)) {
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }
}

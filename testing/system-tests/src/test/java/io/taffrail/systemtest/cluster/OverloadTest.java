package io.taffrail.systemtest.cluster;

import static io.taffrail.systemtest.cluster.SteadyLoads.awaitProgress;
import static io.taffrail.systemtest.cluster.SteadyLoads.startLoad;
import static io.taffrail.systemtest.cluster.SteadyLoads.stopAndCheck;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.cluster.Crowd.Manner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Seeded mixes of heavy clients against three brokers with default memory, beside a well-behaved
 * producer and consumer. Each mix demands up to ten times a pool's memory from one broker.
 */
@Tag("system")
@Tag("alone")
@ExtendWith(SharedCluster.class)
class OverloadTest {

    private static final int WIDE_PARTITIONS = 300;
    private static final int OVERLOAD_MAX = 10;
    private static final long PRODUCE_POOL_BYTES = 50 << 20;
    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    /**
     * The pools that are empty once the heavy clients have disconnected, apart from the steady
     * load.
     */
    private static final String TRANSIENT_POOLS =
            "produce_(small|medium|large)|(other|partial)_requests|decoded_requests|responses|socket_buffers";

    private static LocalCluster cluster;

    @BeforeAll
    static void prepare(LocalCluster shared) throws Exception {
        cluster = shared;
        var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "limited"));
        var limits =
                List.of(
                        new ClientQuotaAlteration.Op("producer_byte_rate", 5e4),
                        new ClientQuotaAlteration.Op("consumer_byte_rate", 5e4));
        cluster.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(client, limits)))
                .all()
                .get();
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void threeMixes() throws Exception {
        run(Long.getLong("seed", 1), 3, Duration.ZERO);
    }

    @Test
    @Tag("swarm")
    @Tag("load")
    void tenMinutesOfMixes() throws Exception {
        run(
                Long.getLong("seed", new Random().nextLong()),
                1,
                Duration.ofMinutes(Long.getLong("overload.minutes", 10)));
    }

    private void run(long seed, int mixesMin, Duration length) throws Exception {
        var random = new Random(seed);
        String steady = "steady" + seed;
        cluster.createTopic(steady, 1);
        int broker = cluster.partition(steady, 0).leader().id();
        String wide = wideTopic("wide" + seed, broker);
        double shrinks = sum("kafka_server_replicamanager_isrshrinks_total.*");
        long endNs = System.nanoTime() + length.toNanos();
        try (var load = startLoad(cluster.bootstrapServers(), steady);
                var consumer =
                        new KafkaConsumer<>(
                                clientSettings(),
                                new ByteArrayDeserializer(),
                                new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(steady, 0)));
            for (int mix = 0; mix < mixesMin || System.nanoTime() < endNs; mix++) {
                System.out.printf("seed %d, mix %d%n", seed, mix);
                String heavy = heavyTopic("heavy" + seed + "-" + mix, broker);
                List<Crowd> crowds = new ArrayList<>();
                try {
                    crowds.add(producers(random, heavy, broker, Manner.COMPLETES));
                    crowds.add(producers(random, heavy, broker, pick(random, Manner.values())));
                    crowds.add(consumers(random, wide, broker));
                    for (int step = 0; step < 5; step++) {
                        awaitProgress(load);
                        await().pollInSameThread()
                                .atMost(Duration.ofSeconds(30))
                                .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
                    }
                    await().atMost(Duration.ofSeconds(60))
                            .until(() -> crowds.getFirst().responses() > 0);
                    System.out.printf("  pools: %.0f MB%n", sum(used(TRANSIENT_POOLS)) / 1e6);
                } finally {
                    for (Crowd crowd : crowds) {
                        crowd.close();
                    }
                }
                assertThat(cluster.run("status")).doesNotContain("stopped");
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(
                                () -> assertThat(sum(used(TRANSIENT_POOLS))).isLessThan(100_000));
                assertThat(sum("kafka_server_replicamanager_isrshrinks_total.*"))
                        .isEqualTo(shrinks);
                cluster.admin().deleteTopics(List.of(heavy)).all().get();
            }
            System.out.println("overload: " + stopAndCheck(load));
        } finally {
            cluster.admin().deleteTopics(List.of(wide)).all().get();
        }
    }

    private static Crowd producers(Random random, String topic, int broker, Manner manner) {
        int bytes = pick(random, 2_000, 60_000, 1_000_000, 1_000_000, 5_000_000);
        int requests = 1 + random.nextInt(5);
        long demand = PRODUCE_POOL_BYTES * (1 + random.nextInt(OVERLOAD_MAX));
        int clients = Math.clamp(demand / bytes / requests, 10, 600);
        // The topic stores everything uncompressed.
        boolean isGzip = random.nextInt(3) == 0;
        String clientId = pick(random, "heavy", "heavy", "limited", "gateway-7");
        var records =
                MemoryRecords.withRecords(
                        isGzip ? Compression.gzip().build() : Compression.NONE,
                        new SimpleRecord(System.currentTimeMillis(), new byte[bytes]));
        var request =
                new ProduceRequestData()
                        .setAcks((short) (random.nextBoolean() ? -1 : 1))
                        .setTimeoutMs(30_000);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(topic)
                                .setPartitionData(
                                        List.of(new PartitionProduceData().setRecords(records))));
        System.out.printf(
                "  %d producers '%s' of %d x %d bytes, gzip %s, acks %d: %s%n",
                clients, clientId, requests, bytes, isGzip, request.acks(), manner);
        return new Crowd(
                        cluster.brokerPort(broker),
                        Crowd.frame(request, 7, clientId),
                        clients,
                        requests,
                        manner)
                .resettingIf(clientId.equals("limited"));
    }

    private static Crowd consumers(Random random, String topic, int broker) {
        int partitions = pick(random, 10, 100, WIDE_PARTITIONS, WIDE_PARTITIONS);
        Manner manner =
                pick(
                        random,
                        Manner.NEVER_READS,
                        Manner.NEVER_READS,
                        Manner.ABANDONS,
                        Manner.COMPLETES);
        int clients = 10 + random.nextInt(manner == Manner.COMPLETES ? 50 : 600);
        // At the end of the partitions, a fetch waits instead of returning records.
        long offset = random.nextInt(4) == 0 ? 1 : 0;
        String clientId = pick(random, "heavy", "heavy", "limited");
        var listed =
                IntStream.range(0, partitions)
                        .mapToObj(i ->
                                new FetchPartition()
                                        .setPartition(i)
                                        .setFetchOffset(offset)
                                        .setPartitionMaxBytes(1 << 20))
                        .toList();
        var request =
                new FetchRequestData()
                        .setMaxWaitMs(30_000)
                        .setMinBytes(1)
                        .setMaxBytes(50 << 20)
                        .setSessionEpoch(random.nextBoolean() ? 0 : -1)
                        .setTopics(List.of(new FetchTopic().setTopic(topic).setPartitions(listed)));
        System.out.printf(
                "  %d consumers '%s' of %d partitions from %d, session epoch %d: %s%n",
                clients, clientId, partitions, offset, request.sessionEpoch(), manner);
        return new Crowd(
                cluster.brokerPort(broker), Crowd.frame(request, 11, clientId), clients, 3, manner);
    }

    @SafeVarargs
    private static <T> T pick(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static Map<String, Object> clientSettings() {
        return Map.of(
                "bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest");
    }

    /** Each partition is on that broker and has one record of 30 KB. */
    private static String wideTopic(String name, int broker) throws Exception {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        IntStream.range(0, WIDE_PARTITIONS).forEach(i -> replicas.put(i, List.of(broker)));
        cluster.admin()
                .createTopics(
                        List.of(
                                new NewTopic(name, replicas)
                                        .configs(Map.of("min.insync.replicas", "1"))))
                .all()
                .get();
        try (var producer =
                new KafkaProducer<>(
                        clientSettings(), new ByteArraySerializer(), new ByteArraySerializer())) {
            var sent =
                    replicas.keySet().stream()
                            .map(i ->
                                    producer.send(
                                            new ProducerRecord<byte[], byte[]>(
                                                    name, i, null, new byte[30_000])))
                            .toList();
            for (var each : sent) {
                each.get();
            }
        }
        return name;
    }

    private static String heavyTopic(String name, int broker) throws Exception {
        List<Integer> replicas = List.of(broker, broker % 3 + 1, (broker + 1) % 3 + 1);
        var settings =
                Map.of(
                        "compression.type",
                        "uncompressed",
                        "max.message.bytes",
                        "6000000",
                        "min.insync.replicas",
                        "2",
                        "file.delete.delay.ms",
                        "0");
        cluster.admin()
                .createTopics(List.of(new NewTopic(name, Map.of(0, replicas)).configs(settings)))
                .all()
                .get();
        cluster.awaitInSync(name);
        return name;
    }

    private static String used(String pools) {
        return "taffrail_memory_pool_used_bytes\\{.*pool=\"(" + pools + ")\".*";
    }

    /** The sum of the matching series of all brokers. */
    private static double sum(String series) {
        double[] values =
                BROKERS.stream()
                        .flatMap(broker ->
                                Program.run(
                                                "curl",
                                                "-sf",
                                                cluster.brokerUrl(broker) + "/actuator/prometheus")
                                        .output()
                                        .lines())
                        .filter(line -> line.matches(series))
                        .mapToDouble(line ->
                                Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                        .toArray();
        assertThat(values.length).as(series).isGreaterThanOrEqualTo(BROKERS.size());
        return Arrays.stream(values).sum();
    }
}

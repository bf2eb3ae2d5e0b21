package io.taffrail.bench.capacity;

import io.taffrail.bench.Server;
import io.taffrail.bench.capacity.RequestReplay.Script;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;

/**
 * The topic of one load on one server, and the requests of each connection. It is not deleted
 * afterwards, because freeing its blocks would slow down the next load.
 */
final class LoadTopic {
    private static final int FETCHED_BATCHES = 100;
    private static final int ATTEMPTS_MAX = 100;

    private final CapacityLoad load;
    private final String name;
    private final MemoryRecords batch;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Map<Integer, ByteBuffer> frames = new HashMap<>();
    private final List<Script> scripts = new ArrayList<>();

    /** When the server syncs the topic. */
    enum Syncing {
        DEFAULT,
        ALWAYS,
        NEVER
    }

    LoadTopic(CapacityLoad load, Server server, int replicas, Syncing syncing, RequestReplay replay)
            throws IOException, ExecutionException, InterruptedException {
        this.load = load;
        name = load + "-" + Time.SYSTEM.milliseconds();
        batch = EncodedRequests.batch(load);
        Map<String, Object> client = Map.of("bootstrap.servers", server.bootstrap());
        var configs = new HashMap<String, String>();
        configs.put("min.insync.replicas", replicas > 1 ? "2" : "1");
        if (syncing != Syncing.DEFAULT) {
            configs.put(
                    "flush.messages",
                    String.valueOf(syncing == Syncing.ALWAYS ? 1 : Long.MAX_VALUE));
        }
        var topic = new NewTopic(name, load.partitions, (short) replicas).configs(configs);
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(topic)).all().get();
        }
        var byLeader = List.copyOf(awaitLeaders(client).entrySet());
        if (load == CapacityLoad.FETCH) {
            fill(byLeader, replay);
        }
        for (int i = 0; i < load.connections; i++) {
            var leader = byLeader.get(i % byLeader.size());
            scripts.add(new Script(leader.getKey(), requests(leader.getKey(), leader.getValue())));
        }
    }

    /** An acknowledged record shows that its partition is ready. */
    private Map<InetSocketAddress, List<Integer>> awaitLeaders(Map<String, Object> client)
            throws ExecutionException, InterruptedException {
        var byLeader = new LinkedHashMap<InetSocketAddress, List<Integer>>();
        var bytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(client, bytes, bytes)) {
            var sent = new ArrayList<Future<?>>();
            for (int i = 0; i < load.partitions; i++) {
                sent.add(producer.send(new ProducerRecord<>(name, i, null, new byte[1])));
            }
            for (Future<?> each : sent) {
                each.get();
            }
            for (PartitionInfo each : producer.partitionsFor(name)) {
                var leader = new InetSocketAddress(each.leader().host(), each.leader().port());
                byLeader.computeIfAbsent(leader, _ -> new ArrayList<>()).add(each.partition());
            }
        }
        return byLeader;
    }

    private void fill(
            List<Map.Entry<InetSocketAddress, List<Integer>>> byLeader, RequestReplay replay)
            throws IOException {
        var writers = new ArrayList<Script>();
        for (var leader : byLeader) {
            for (int partition : leader.getValue()) {
                ByteBuffer frame = EncodedRequests.produce(name, partition, batch);
                writers.add(new Script(leader.getKey(), () -> frame));
            }
        }
        for (int written = 0; written < 4 * FETCHED_BATCHES * load.partitions; ) {
            written += replay.run(writers, 1, EncodedRequests.produceErrorAt(name), 1).requests();
        }
    }

    private Supplier<ByteBuffer> requests(InetSocketAddress leader, List<Integer> partitions)
            throws IOException {
        var choices = new ArrayList<ByteBuffer>();
        for (int partition : partitions) {
            if (load != CapacityLoad.FETCH) {
                choices.add(
                        frames.computeIfAbsent(
                                partition, _ -> EncodedRequests.produce(name, partition, batch)));
                continue;
            }
            for (long i = 0; i < FETCHED_BATCHES; i++) {
                choices.add(
                        EncodedRequests.fetch(
                                name, partition, 1 + i * load.records, batch.sizeInBytes()));
            }
        }
        if (load != CapacityLoad.IDEMPOTENT) {
            return () -> choices.get(random.nextInt(choices.size()));
        }
        long producerId = producerId(leader);
        var sequences = new int[choices.size()];
        return () -> {
            int chosen = random.nextInt(choices.size());
            ByteBuffer frame = choices.get(chosen);
            EncodedRequests.identify(frame, batch.sizeInBytes(), producerId, sequences[chosen]);
            sequences[chosen] += load.records;
            return frame;
        };
    }

    private static long producerId(InetSocketAddress broker) throws IOException {
        try (var socket = new Socket(broker.getAddress(), broker.getPort())) {
            var in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < ATTEMPTS_MAX; i++) {
                Channels.newChannel(socket.getOutputStream())
                        .write(EncodedRequests.initProducerId());
                // The correlation id and the throttle time precede the error code and the id.
                ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                if (response.getShort(8) == 0) {
                    return response.getLong(10);
                }
            }
        }
        throw new IOException(broker + " assigns no producer id");
    }

    RequestReplay.Result run(RequestReplay replay, int seconds) throws IOException {
        int errorAt =
                load == CapacityLoad.FETCH
                        ? EncodedRequests.fetchErrorAt(name)
                        : EncodedRequests.produceErrorAt(name);
        return replay.run(scripts, load.inFlight, errorAt, seconds);
    }
}

package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.Fault.Trait;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Kafka producers and consumers on slow links, which must not delay the leader's other clients. */
final class SlowClients {

    /**
     * The number of producers, and of consumers. Together their requests are several times the size
     * of the pool for produce requests.
     */
    private static final int CLIENTS = 200;

    private static final int RECORD_BYTES = 900_000;
    private static final int STEP_BYTES = 8 * 1024;
    private static final long STEP_NS = 250_000_000;
    private static final int SLOW_S = 4;

    /** Well below the time that one slow request takes. */
    private static final int FAST_WRITE_S_MAX = 15;

    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final Endpoints endpoints;
    private final String host;
    private final int port;

    private SlowClients(Endpoints endpoints, String host, int port) {
        this.endpoints = endpoints;
        this.host = host;
        this.port = port;
    }

    static Fault fault() {
        return Fault.of("slow-clients", "leader, with 400 clients at 32 KB/s", SlowClients::inject)
                .with(Trait.SPARES_GATEWAYS);
    }

    private static void inject(FaultContext context) throws IOException, InterruptedException {
        RecordedLoad load = context.load();
        RecordedTopic topic = load.createTopic("slow", 1, Map.of());
        FaultTopicAdmin topics = context.cluster().topics();
        topics.makeLeader(topic.name(), 0, context.leader());
        var leader = topics.awaitLeaders(topic.name()).getFirst().leader();
        var slow = new SlowClients(topic.endpoints(), leader.host(), leader.port());
        try {
            // The slow consumers read this record.
            checkFastWrite(topic, load.result());
            byte[] produce = produce(topic.name());
            byte[] fetch = fetch(topic.name());
            for (int i = 0; i < CLIENTS; i++) {
                slow.start(socket -> send(socket, produce));
                slow.start(socket -> read(socket, fetch));
            }
            context.sleep(SLOW_S);
            checkFastWrite(topic, load.result());
            load.checkWritable();
        } finally {
            for (Socket each : slow.sockets) {
                each.close();
            }
        }
        topic.delete();
    }

    /** A new client, whose request needs the same pool as the slow ones. */
    private static void checkFastWrite(RecordedTopic topic, CheckResult result)
            throws InterruptedException {
        var producer = topic.endpoints().producer(Map.of());
        try {
            producer.send(new ProducerRecord<>(topic.name(), "x".repeat(RECORD_BYTES)))
                    .get(FAST_WRITE_S_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            result.add(
                    Violation.UNAVAILABLE,
                    "a fast producer's record for %s was not acknowledged within %d s: %s"
                            .formatted(topic.name(), FAST_WRITE_S_MAX, e),
                    System.nanoTime());
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private interface Client {
        void run(Socket socket) throws IOException;
    }

    private void start(Client client) throws IOException {
        var plain = new Socket();
        sockets.add(plain);
        // Small buffers keep the backlog in the broker instead of the kernel.
        plain.setSendBufferSize(2 * STEP_BYTES);
        plain.setReceiveBufferSize(2 * STEP_BYTES);
        plain.setSoLinger(true, 0);
        plain.connect(new InetSocketAddress(host, port));
        Socket socket =
                endpoints.hasTls()
                        ? ((SSLSocketFactory) SSLSocketFactory.getDefault())
                                .createSocket(plain, host, port, false)
                        : plain;
        if (socket instanceof SSLSocket encrypted) {
            encrypted.startHandshake();
        }
        Thread.startVirtualThread(() -> {
            try {
                client.run(socket);
            } catch (IOException closed) {
                // The fault has ended, or the broker needed the client's memory.
            }
        });
    }

    private static void send(Socket socket, byte[] request) throws IOException {
        for (int at = 0; at < request.length; at += STEP_BYTES) {
            socket.getOutputStream().write(request, at, Math.min(STEP_BYTES, request.length - at));
            Clients.sleep(STEP_NS);
        }
    }

    private static void read(Socket socket, byte[] request) throws IOException {
        socket.getOutputStream().write(request);
        while (socket.getInputStream().readNBytes(STEP_BYTES).length > 0) {
            Clients.sleep(STEP_NS);
        }
    }

    private static byte[] produce(String topic) {
        var records =
                MemoryRecords.withRecords(
                        Compression.NONE, new SimpleRecord(new byte[RECORD_BYTES]));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(
                        new TopicProduceData()
                                .setName(topic)
                                .setPartitionData(
                                        List.of(new PartitionProduceData().setRecords(records))));
        return frame(request);
    }

    private static byte[] fetch(String topic) {
        var partition = new FetchPartition().setPartitionMaxBytes(2 * RECORD_BYTES);
        return frame(
                new FetchRequestData()
                        .setTopics(
                                List.of(
                                        new FetchTopic()
                                                .setTopic(topic)
                                                .setPartitions(List.of(partition)))));
    }

    /** Uses a version that identifies topics by name. */
    private static byte[] frame(ApiMessage request) {
        short version = 11;
        var header = new RequestHeader(ApiKeys.forId(request.apiKey()), version, "slow", 1);
        ByteBuffer body =
                RequestUtils.serialize(header.data(), header.headerVersion(), request, version);
        return ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .array();
    }
}

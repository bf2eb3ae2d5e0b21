package io.taffrail.systemtest.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Lets a script create hanging transactions with {@code POST /TOPIC/PRODUCER_ID/SEQUENCE}. No
 * client can, because brokers verify each transaction with its coordinator. The topic has one
 * replica.
 */
final class HangingProducers implements AutoCloseable {

    private static final long TIMEOUT_NS = 30_000_000_000L;

    private final ServicesInProcess services;
    private final HttpServer server;

    HangingProducers(ServicesInProcess services) throws IOException {
        this.services = services;
        server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        this::append);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void append(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", -1);
        Partition partition =
                services.partitions()
                        .filter(each -> each.id().topic().equals(path[1]))
                        .findFirst()
                        .orElseThrow();
        var batch = new BatchWriter(Compression.NONE, 1_000);
        batch.producer(Long.parseLong(path[2]), (short) 0, Integer.parseInt(path[3]))
                .transactional();
        batch.append(System.currentTimeMillis(), null, new byte[1], List.of());
        var result = new CompletableFuture<AppendResult>();
        partition.append(
                new PendingAppend(
                        new AppendRequest(batch.build(), AppendOrigin.CONFIRMED_CLIENT),
                        Acks.ALL,
                        System.nanoTime() + TIMEOUT_NS,
                        () -> {},
                        result::complete));
        byte[] body = result.join().toString().getBytes(UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.GatewayClient;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends records through a gateway, which knows the schema version and the partition of each stored
 * key. One request is in flight, and later records wait for the next one.
 */
final class GatewaySender implements ProduceSender {

    private static final int BATCH_CHARS = 256 << 10;

    private final GatewayClient gateway;
    private final String topic;
    private final Map<String, String> delivery;
    private final Consumer<JsonNode> onScheduled;
    private final List<String> lines = new ArrayList<>();
    private int waitingChars;
    private CompletableFuture<Void> requests = CompletableFuture.allOf();
    private volatile long acknowledged;
    private volatile @Nullable RecordMetadata last;

    /**
     * @param delivery the fields that schedule each record; empty to append it now
     */
    GatewaySender(
            GatewayClient gateway,
            String topic,
            Map<String, String> delivery,
            Consumer<JsonNode> onScheduled) {
        this.delivery = delivery;
        this.onScheduled = onScheduled;
        this.gateway = gateway;
        this.topic = topic;
    }

    @Override
    public void send(ProducerRecord<byte[], byte[]> record) {
        String line = envelope(record);
        boolean isFull;
        synchronized (lines) {
            if (lines.isEmpty()) {
                requests = requests.thenRunAsync(this::post, Thread::startVirtualThread);
            }
            lines.add(line);
            waitingChars += line.length();
            isFull = waitingChars >= BATCH_CHARS;
        }
        if (isFull || requests.isDone()) {
            finish();
        }
    }

    private String envelope(ProducerRecord<byte[], byte[]> record) {
        ObjectNode envelope = JsonMapper.shared().createObjectNode();
        envelope.set("key", bytes(record.key()));
        envelope.set("value", bytes(record.value()));
        envelope.put("partition", record.partition());
        delivery.forEach(envelope::put);
        ArrayNode headers = envelope.putArray("header_list");
        for (Header header : record.headers()) {
            headers.addArray().add(header.key()).add(bytes(header.value()));
        }
        return envelope + "\n";
    }

    private static JsonNode bytes(byte @Nullable [] data) {
        return data == null
                ? JsonMapper.shared().nullNode()
                : JsonMapper.shared()
                        .createObjectNode()
                        .put("base64", Base64.getEncoder().encodeToString(data));
    }

    private void post() {
        String body;
        synchronized (lines) {
            body = String.join("", lines);
            lines.clear();
            waitingChars = 0;
        }
        String failure = null;
        for (JsonNode result : results(body)) {
            if (result.has("deliver_at")) {
                onScheduled.accept(result);
                acknowledged++;
            } else if (!result.has("error")) {
                var partition = new TopicPartition(topic, result.path("partition").asInt(0));
                last = new RecordMetadata(partition, result.path("offset").asLong(0), 0, -1, 0, 0);
                acknowledged++;
            } else if (failure == null) {
                failure = result.path("error").path("message").asString("");
            }
        }
        if (failure != null) {
            throw new CommandFailure(failure);
        }
    }

    private JsonNode results(String body) {
        try {
            return gateway.produce(topic, body);
        } catch (InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    @Override
    public void finish() {
        try {
            requests.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof CommandFailure failure) {
                throw new CommandFailure(
                        "%s (%d records were %s)"
                                .formatted(
                                        failure.getMessage(),
                                        acknowledged,
                                        delivery.isEmpty() ? "appended" : "scheduled"));
            }
            throw e;
        }
    }

    @Override
    public long acknowledged() {
        return acknowledged;
    }

    @Override
    public @Nullable RecordMetadata last() {
        return last;
    }

    @Override
    public void close() {
        // Each request has its own connection.
    }
}

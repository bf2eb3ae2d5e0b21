package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordEnvelope;
import io.taffrail.gateway.rest.write.FrameKey;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.text.Utf8;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code /topics/{t}/produce}: each text frame is one record, and gets one response. */
final class TopicProduceSession implements Session {

    private final SocketServices services;
    private final CallerAccess caller;
    private final String topic;
    private final ProduceAcks acks;
    private final boolean isEnvelope;
    private final SocketProducer producer;

    /**
     * @param caller the owner of the socket
     * @param isEnvelope whether a frame is an envelope with key and value, rather than the value
     *     itself
     */
    TopicProduceSession(
            Socket socket,
            SocketServices services,
            CallerAccess caller,
            String topic,
            ProduceAcks acks,
            boolean isEnvelope) {
        this.services = services;
        this.caller = caller;
        this.topic = topic;
        this.acks = acks;
        this.isEnvelope = isEnvelope;
        this.producer = new SocketProducer(socket, services, caller, List.of());
    }

    @Override
    public @Nullable Rejection closeCause() {
        return caller.rejection(Operation.WRITE, ResourceKind.TOPIC, topic);
    }

    @Override
    public void opened() {
        // There is nothing to send before the first record.
    }

    @Override
    public void text(byte[] bytes, int from, int to) {
        long nowMs = services.clock().nowMs();
        Command.Produce command;
        try {
            command =
                    isEnvelope
                            ? envelope(bytes, Utf8.afterByteOrderMark(bytes, from, to), to, nowMs)
                            : value(Arrays.copyOfRange(bytes, from, to), nowMs);
        } catch (RecordEnvelope.Malformed | IllegalArgumentException e) {
            producer.reject("", Problem.badRequest(String.valueOf(e.getMessage())));
            return;
        }
        producer.produce(command);
    }

    private Command.Produce value(byte[] value, long nowMs) {
        var record = new NewRecord(null, value, List.of(), NewRecord.ANY_PARTITION, nowMs);
        return new Command.Produce("", topic, acks, List.of(record), null);
    }

    private Command.Produce envelope(byte[] bytes, int from, int to, long nowMs)
            throws RecordEnvelope.Malformed {
        NewRecord record = RecordEnvelope.parse(bytes, from, to, nowMs, FrameKey.FIELD);
        JsonObject key = null;
        for (var fields = new JsonObject(bytes, from, to); fields.next(); ) {
            if (fields.name().equals(FrameKey.FIELD) && !fields.isNull()) {
                key = fields.field();
            }
        }
        return new Command.Produce(
                "",
                topic,
                acks,
                List.of(record),
                key == null
                        ? null
                        : FrameKey.ofRecords(
                                key,
                                topic,
                                acks,
                                JsonObject.without(Set.of(FrameKey.FIELD), bytes, from, to)));
    }

    @Override
    public void awaitResponses() throws InterruptedException {
        producer.awaitResponses();
    }

    @Override
    public void closed() {
        producer.stop();
    }
}

package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.Utf8;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordEnvelope;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejection;
import java.util.Arrays;
import java.util.List;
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
        this.producer = new SocketProducer(socket, services, caller);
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
        NewRecord record;
        try {
            record =
                    isEnvelope
                            ? RecordEnvelope.parse(
                                    bytes, Utf8.afterByteOrderMark(bytes, from, to), to, nowMs)
                            : new NewRecord(
                                    null,
                                    Arrays.copyOfRange(bytes, from, to),
                                    List.of(),
                                    NewRecord.ANY_PARTITION,
                                    nowMs);
        } catch (RecordEnvelope.Malformed e) {
            producer.reject("", Problem.badRequest(String.valueOf(e.getMessage())));
            return;
        }
        producer.produce("", topic, List.of(record), acks);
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

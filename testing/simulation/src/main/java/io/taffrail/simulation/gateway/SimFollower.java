package io.taffrail.simulation.gateway;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import io.taffrail.simulation.transaction.SimCalls;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Reads the committed records of a partition, and resumes at another gateway after each read. */
final class SimFollower {

    private final SimCalls calls;
    private final Supplier<SimGateway> anyGateway;
    private final TopicPartition partition;
    private final Map<Place, Long> received;
    private long position;

    SimFollower(
            SimCalls calls,
            Supplier<SimGateway> anyGateway,
            int partition,
            Map<Place, Long> received) {
        this.calls = calls;
        this.anyGateway = anyGateway;
        this.partition = new TopicPartition(GatewaySimulation.TOPIC, partition);
        this.received = received;
        read();
    }

    long position() {
        return position;
    }

    private void read() {
        SimGateway gateway = anyGateway.get();
        var cursor = new ReadCursor(gateway.client.of(Isolation.COMMITTED), partition, position);
        calls.<Read>call(
                        gateway.id,
                        gateway.process,
                        2_000,
                        respond ->
                                cursor.read(2_000, 100)
                                        .thenApply(CallResult::of)
                                        .thenAccept(respond))
                .thenAccept(response ->
                        calls.process()
                                .after(
                                        1_000_000,
                                        () -> {
                                            response.accept(this::take, _ -> {});
                                            read();
                                        }));
    }

    private void take(Read read) {
        if (read instanceof Read.Records records) {
            try {
                records.forEach(record -> {
                    ByteBuffer value = Objects.requireNonNull(record.value());
                    received.put(
                            new Place(partition.partition(), record.offset()),
                            value.getLong(value.position()));
                    return true;
                });
            } catch (CorruptBatchException e) {
                throw new Violation("%s is unreadable at offset %d: %s", partition, position, e);
            }
            position = records.nextOffset();
        } else if (read instanceof Read.OutOfRange || read instanceof Read.Failed) {
            throw new Violation("a stream of %s ends at offset %d: %s", partition, position, read);
        }
    }
}

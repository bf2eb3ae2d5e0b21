package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Where a record was written.
 *
 * @param offset -1 with acks=0
 */
public record RecordPosition(int partition, long offset, long timestampMs) {

    public static RecordPosition first(RecordPositions positions) {
        return new RecordPosition(
                positions.partition(0), positions.offset(0), positions.timestampMs(0));
    }

    /**
     * @throws ProblemException if the only record of the delivery is rejected
     */
    public static RecordPosition await(AwaitedDeliveries delivery, NewRecord record)
            throws InterruptedException {
        delivery.await();
        Rejection rejection = delivery.rejection(0);
        if (rejection != null) {
            throw new ProblemException(Problem.of(rejection));
        }
        return new RecordPosition(
                delivery.partition(0), delivery.offset(0), delivery.timestampMs(0, record));
    }

    /** Writes {@code "partition":..,"offset":..,"timestamp":".."}. An unknown offset is omitted. */
    static void append(JsonBytes out, int partition, long offset, long timestampMs, IsoTime time) {
        out.ascii("\"partition\":").number(partition);
        if (offset >= 0) {
            out.ascii(",\"offset\":").number(offset);
        }
        out.ascii(",\"timestamp\":");
        time.write(out, timestampMs);
    }

    public void respond(HttpCall call, String topic, int status) throws IOException {
        respond(call, topic, status, null);
    }

    void respond(HttpCall call, String topic, int status, @Nullable String warning)
            throws IOException {

        var out = new JsonBytes(160);
        out.ascii("{\"topic\":").string(topic).raw((byte) ',');
        append(out, partition, offset, timestampMs, new IsoTime());

        if (warning != null) {
            out.ascii(",\"warning\":").string(warning);
        }
        out.ascii("}\n");
        call.send(status, "application/json", out.array(), out.size());
    }
}

package io.taffrail.gateway.transaction;

import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.Delay;
import java.util.List;

/** Writes the positions of a transaction's records as JSON. */
public final class TransactionResults {

    private TransactionResults() {}

    /**
     * {@code "results":[{"topic":..,"partition":..,"offset":..,"timestamp":".."},..]}.
     *
     * @param records as they were requested, with their delays
     */
    public static void append(
            JsonBytes out,
            List<TopicRecord> records,
            RecordPositions positions,
            boolean withTopics) {
        out.ascii("\"results\":[");
        var time = new IsoTime();
        for (int i = 0; i < positions.count(); i++) {
            out.ascii(i == 0 ? "{" : ",{");
            if (withTopics) {
                out.ascii("\"topic\":").string(records.get(i).topic()).raw((byte) ',');
            }
            if (records.get(i).record().delay() instanceof Delay delay) {
                delay.acceptedAt(positions.timestampMs(i)).appendResult(out, time);
                out.raw((byte) '}');
                continue;
            }
            out.ascii("\"partition\":").number(positions.partition(i));
            out.ascii(",\"offset\":").number(positions.offset(i)).ascii(",\"timestamp\":");
            time.write(out, positions.timestampMs(i));
            out.raw((byte) '}');
        }
        out.raw((byte) ']');
    }
}

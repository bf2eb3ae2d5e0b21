package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.NewRecord;
import org.jspecify.annotations.Nullable;

/**
 * The format in which a stream reports the outcomes of its records. The window calls it with its
 * lock held, so a format may keep state for the records in flight, indexed by slot.
 */
public interface ReportFormat {

    String mediaType();

    /** Whether the response has status 200 and the reports, whatever the outcome. */
    default boolean isAlwaysOk() {
        return false;
    }

    /**
     * A record has taken one of the {@link ReportWindow#SLOTS} slots. The slot's previous record
     * has been reported.
     */
    default void expected(int slot, NewRecord record) {}

    /**
     * @param offset -1 if unknown
     */
    void delivered(JsonBytes out, int slot, int partition, long offset, long timestampMs);

    void rejected(JsonBytes out, Problem problem);

    /**
     * Stands for consecutive records whose reports were not kept. Never called with {@link
     * ResultTiming#STREAM}.
     */
    default void omitted(JsonBytes out, long okCount, long failedCount) {
        out.ascii("{\"omitted\":{\"ok\":").number(okCount);
        out.ascii(",\"failed\":").number(failedCount).ascii("}}\n");
    }

    /**
     * Writes the final summary.
     *
     * @param problem the error that ended the stream early, or null
     */
    void ended(JsonBytes out, long okCount, long failedCount, @Nullable Problem problem);
}

package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.NewRecord;
import org.jspecify.annotations.Nullable;

/**
 * The format in which a stream reports the outcomes of its records. The window calls this under its
 * lock, so a format may keep data about the records in flight, by their places.
 */
public interface ReportFormat {

    String mediaType();

    /** A record has taken a place, of {@link ReportWindow#PLACES}; what was there is reported. */
    default void expected(int place, NewRecord record) {}

    /**
     * @param offset -1 when it was not learned
     */
    void delivered(JsonBytes out, int place, int partition, long offset, long timestampMs);

    void refused(JsonBytes out, Problem problem);

    /**
     * The summary at the end.
     *
     * @param problem why the stream ended before its sender ended it, or null
     */
    void ended(JsonBytes out, long okCount, long failedCount, @Nullable Problem problem);
}

package io.taffrail.protocol.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response to a {@link StrayLogsRequest}. Version 0: error code, message, count, list. */
public record StrayLogsResponse(
        short errorCode, @Nullable String errorMessage, int count, List<Stray> strays)
        implements FieldMessage {

    /**
     * A directory that is not the log of a replica.
     *
     * @param topic as in the directory's name; null, with partition -1, if the name has none
     * @param baseOffset of the first segment, or -1 if the directory is not a log
     */
    public record Stray(
            String path, @Nullable String topic, int partition, long baseOffset, long sizeBytes) {

        public boolean isLog() {
            return baseOffset >= 0;
        }
    }

    public StrayLogsResponse(int count, List<Stray> strays) {
        this((short) 0, null, count, strays);
    }

    public static StrayLogsResponse error(short errorCode, @Nullable String errorMessage) {
        return new StrayLogsResponse(errorCode, errorMessage, 0, List.of());
    }
}

package io.taffrail.protocol.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * History entries, newest first. Version 0: error code (0 none), nullable error message, a list of
 * the fields of {@link HistoryLine}.
 */
public record HistoryResponse(
        short errorCode, @Nullable String errorMessage, List<HistoryLine> lines)
        implements FieldMessage {

    public static HistoryResponse of(List<HistoryLine> lines) {
        return new HistoryResponse((short) 0, null, lines);
    }

    public static HistoryResponse error(short code, String message) {
        return new HistoryResponse(code, message, List.of());
    }
}

package io.taffrail.protocol.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an {@link ExportMetadataRequest}.
 *
 * @param image the encoded metadata image
 * @param topicDefaults the value of each topic setting on this broker, for a topic without
 *     overrides
 */
@SuppressWarnings("ArrayRecordComponent")
public record ExportMetadataResponse(
        short errorCode, @Nullable String errorMessage, byte[] image, List<Setting> topicDefaults)
        implements FieldMessage {

    public record Setting(String name, String value) {}

    public static ExportMetadataResponse error(short code, String message) {
        return new ExportMetadataResponse(code, message, new byte[0], List.of());
    }
}

package io.taffrail.protocol.wire;

import java.util.List;

/**
 * Encodes a {@link PartitionStatus}. Version 0: error code (0 none) and the status fields in order,
 * which are meaningless after an error.
 */
public record PartitionStatusResponse(short errorCode, PartitionStatus status)
        implements FieldMessage {

    private static final PartitionStatus NONE = new PartitionStatus(-1, -1, -1, -1, List.of());

    public static PartitionStatusResponse of(PartitionStatus status) {
        return new PartitionStatusResponse((short) 0, status);
    }

    public static PartitionStatusResponse error(short code) {
        return new PartitionStatusResponse(code, NONE);
    }
}

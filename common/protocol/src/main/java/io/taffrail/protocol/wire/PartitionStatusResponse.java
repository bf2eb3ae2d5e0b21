package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.wire.PartitionStatus.Follower;
import java.util.List;
import org.apache.kafka.common.protocol.Message;

/**
 * Encodes a {@link PartitionStatus}. Version 0: error code (0 none) and the status fields in order,
 * which are meaningless after an error.
 */
public final class PartitionStatusResponse extends FieldMessage {

    private static final PartitionStatus NONE = new PartitionStatus(-1, -1, -1, -1, List.of());

    private short errorCode;
    private PartitionStatus status = NONE;

    public PartitionStatusResponse() {
        super(ApiCatalog.PARTITION_STATUS);
    }

    private PartitionStatusResponse(short errorCode, PartitionStatus status) {
        this();
        this.errorCode = errorCode;
        this.status = status;
    }

    public static PartitionStatusResponse of(PartitionStatus status) {
        return new PartitionStatusResponse((short) 0, status);
    }

    public static PartitionStatusResponse error(short code) {
        return new PartitionStatusResponse(code, NONE);
    }

    public short errorCode() {
        return errorCode;
    }

    public PartitionStatus status() {
        return status;
    }

    @Override
    void write(FieldWriter out) {
        out.number(errorCode);
        out.number(status.leaderEpoch());
        out.number(status.endOffset());
        out.number(status.syncedOffset());
        out.number(status.highWatermark());
        out.list(
                status.followers(),
                follower -> {
                    out.number(follower.id());
                    out.number(follower.endOffset());
                });
    }

    @Override
    void read(FieldReader in) {
        errorCode = (short) in.integer();
        status =
                new PartitionStatus(
                        in.integer(),
                        in.number(),
                        in.number(),
                        in.number(),
                        in.list(() -> new Follower(in.integer(), in.number())));
    }

    @Override
    public Message duplicate() {
        return new PartitionStatusResponse(errorCode, status);
    }
}

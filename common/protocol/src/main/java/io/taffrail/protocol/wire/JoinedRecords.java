package io.taffrail.protocol.wire;

import java.util.List;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/** Batches from several places of a log, which are sent one after the other. */
public record JoinedRecords(List<BaseRecords> parts) implements BaseRecords {

    @Override
    public int sizeInBytes() {
        return parts.stream().mapToInt(BaseRecords::sizeInBytes).sum();
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new IllegalStateException("joined records are written by the frame writer");
    }
}

package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.List;

/**
 * Notifies a gateway of the outcomes of transactions that committed offsets in its coordinator
 * partitions. Version 0: a list of {@link EndedOffsets}, their fields in order. The start times
 * follow the list, if any is known.
 */
public record EndOffsetsRequest(List<EndedOffsets> ended) implements FieldMessage {

    void write(FieldWriter out) {
        out.list(
                ended,
                each -> {
                    out.number(each.coordinatorPartition());
                    out.number(each.producerId());
                    out.number(each.producerEpoch());
                    out.bool(each.isEpochBumped());
                    out.bool(each.isCommitted());
                });
        if (ended.stream().anyMatch(each -> each.startMs() != EndedOffsets.UNKNOWN_START)) {
            ended.forEach(each -> out.number(each.startMs()));
        }
    }

    static EndOffsetsRequest read(FieldReader in) {
        List<EndedOffsets> ended =
                in.list(() ->
                        new EndedOffsets(
                                in.integer(),
                                in.number(),
                                (short) in.integer(),
                                in.bool(),
                                in.bool(),
                                EndedOffsets.UNKNOWN_START));
        if (in.hasMore()) {
            ended = ended.stream().map(each -> each.startedAt(in.number())).toList();
        }
        return new EndOffsetsRequest(ended);
    }
}

package io.taffrail.protocol.wire;

import java.util.List;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * A Taffrail tagged field in EndTxn: the response waits until every partition has the transaction's
 * marker, so that a subsequent {@code read_committed} fetch sees the records. Without it, the
 * response is sent once the outcome is decided, as Kafka's clients expect. Older coordinators
 * ignore the tag.
 */
public final class MarkersAwaited {

    /** Far above the tags that Kafka assigns. */
    private static final int TAG = 10_000;

    private MarkersAwaited() {}

    public static EndTxnRequestData in(EndTxnRequestData request) {
        request.unknownTaggedFields().add(new RawTaggedField(TAG, new byte[0]));
        return request;
    }

    public static boolean isIn(EndTxnRequestData request) {
        List<RawTaggedField> fields = request.unknownTaggedFields();
        return fields.stream().anyMatch(field -> field.tag() == TAG);
    }
}

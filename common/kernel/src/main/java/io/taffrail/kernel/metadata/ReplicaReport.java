package io.taffrail.kernel.metadata;

import java.util.UUID;

/**
 * A {@link LogReport} as a broker sends it.
 *
 * @param partitionEpoch the partition epoch known to the broker; a delayed report must not
 *     disqualify a replica that has caught up since
 */
public record ReplicaReport(UUID topicId, int partition, int partitionEpoch, LogReport log) {

    /** In a response, in place of the partition epoch after the report was applied. */
    public static final int REJECTED = -1;

    public void write(FieldWriter out) {
        out.uuid(topicId);
        out.number(partition);
        out.number(partitionEpoch);
        log.write(out);
    }

    public static ReplicaReport read(FieldReader in) {
        return new ReplicaReport(in.uuid(), in.integer(), in.integer(), LogReport.read(in));
    }
}

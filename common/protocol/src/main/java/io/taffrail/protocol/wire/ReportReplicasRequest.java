package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.ReplicaReport;
import java.util.List;

/** A broker reports the state of replicas. Version 0: node id, node epoch, list of reports. */
public record ReportReplicasRequest(int nodeId, long nodeEpoch, List<ReplicaReport> reports)
        implements FieldMessage {}

package io.taffrail.protocol.wire;

import java.util.List;

/** Version 0: error code (0 none), and for each report the partition epoch after it, or -1. */
public record ReportReplicasResponse(short errorCode, List<Integer> partitionEpochs)
        implements FieldMessage {}

package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.TierChange;
import java.util.List;

/** A leader commits uploads and start offsets. Version 0: node id, list of changes. */
public record ChangeTiersRequest(int nodeId, List<TierChange> changes) implements FieldMessage {}

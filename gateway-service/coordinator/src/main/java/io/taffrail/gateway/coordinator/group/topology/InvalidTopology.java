package io.taffrail.gateway.coordinator.group.topology;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;

/** A topology is malformed, or exceeds a limit. */
public final class InvalidTopology extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidTopology(String message) {
        super(message, null, false, false);
    }

    public Rejection rejection() {
        return new Rejection(ErrorCode.STREAMS_INVALID_TOPOLOGY, String.valueOf(getMessage()));
    }
}

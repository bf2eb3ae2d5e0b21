package io.taffrail.broker.partition;

import java.io.IOException;

/**
 * The replica may lack records, and is not used until the controller has taken that into account.
 */
public final class LogInDoubtException extends IOException {

    private static final long serialVersionUID = 1L;

    public LogInDoubtException(PartitionId id) {
        super(
                "this replica of "
                        + id
                        + " may be missing records and is waiting for a leader election (docs/guides/recovery.md)");
    }
}

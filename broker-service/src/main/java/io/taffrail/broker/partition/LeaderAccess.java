package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.fault.Rejected;

/** Whether this broker may serve a partition as its leader now. */
sealed interface LeaderAccess {

    record Granted(LeaderState state, PartitionLog log) implements LeaderAccess {}

    /** Another broker leads, or none, as far as this one has been told. */
    record NotLeading(Rejected refusal) implements LeaderAccess {}

    /** It leads, and its log, its disk or the broker is in no state to serve. */
    record Impaired(Rejected refusal) implements LeaderAccess {}
}

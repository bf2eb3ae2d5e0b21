package io.taffrail.broker.partition;

import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.fault.Rejection;

/** Whether this broker may serve a partition as its leader now. */
sealed interface LeaderAccess {

    record Granted(LeaderState state, PartitionLog log) implements LeaderAccess {}

    /** According to the local metadata, another broker is the leader or there is none. */
    record NotLeading(Rejection rejection) implements LeaderAccess {}

    /** This broker is the leader, but the state of its log, disk or process prevents serving. */
    record Unavailable(Rejection rejection) implements LeaderAccess {}
}

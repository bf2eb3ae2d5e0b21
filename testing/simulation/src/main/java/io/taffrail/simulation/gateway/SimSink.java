package io.taffrail.simulation.gateway;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.stream.RecordSink;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.simulation.cluster.Violation;

/**
 * A sink that ignores the events that no simulated client handles, and fails on those that none may
 * receive.
 */
abstract class SimSink implements RecordSink {
    @Override
    public void moved(Subscription resume) {}

    @Override
    public void caughtUp() {}

    @Override
    public void skipped(TopicPartition partition, long count) {
        throw new Violation("%d records of %s were skipped", count, partition);
    }

    @Override
    public void reset(TopicPartition partition, long fromOffset, long toOffset) {}

    @Override
    public void rejected(Rejection rejection) {
        if (!rejection.reason().isUnknownTopic()) {
            throw new Violation("a stream ended: %s", rejection);
        }
    }

    @Override
    public void tooSlow() {
        throw new Violation("a slow stream was closed");
    }

    @Override
    public void idle() {}

    @Override
    public boolean sendsHeartbeats() {
        return false;
    }
}

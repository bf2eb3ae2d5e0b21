package io.taffrail.simulation.transaction;

import io.taffrail.broker.partition.ProducerTransaction;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.api.TransactionPartitions.Claim;
import io.taffrail.protocol.api.TransactionPartitions.Verification;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The transaction of a batch, which the receiving broker verifies with the coordinator. */
public record SimTransaction(
        SimWorld world, SimCoordinators gateways, SimBrokerIncarnation broker, Claim claim)
        implements ProducerTransaction {

    @Override
    public long producerId() {
        return claim.producerId();
    }

    @Override
    public short producerEpoch() {
        return claim.producerEpoch();
    }

    @Override
    public CompletableFuture<Optional<Rejection>> confirm() {
        var calls = new SimCalls(world, broker.id(), broker.process());
        return gateways.verify(calls, broker.link().image(), claim)
                .thenApply(Verification::rejection);
    }

    @Override
    public Rejection toClient(Rejection rejection) {
        return rejection;
    }
}

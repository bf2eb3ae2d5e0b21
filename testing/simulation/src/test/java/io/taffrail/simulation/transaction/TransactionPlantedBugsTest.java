package io.taffrail.simulation.transaction;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transaction simulation finds bugs planted in coordinators and brokers. */
@Tag("swarm")
@Tag("planted-bugs")
class TransactionPlantedBugsTest {

    private static final String PLANTED_IN_COORDINATORS = "gateway.coordinator.";

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "markers are not sent, transaction.TransactionMachine, sendMarkers, NOTHING",
        "a late end commits the offsets of the next transaction, group.offsets.TransactionalOffsets, isOfAnotherTransaction, NOTHING",
        "fenced producers continue, transaction.ProducerSuccession, validate, NOTHING",
        "offsets do not wait for their transaction, group.offsets.PendingOffsets, put, NOTHING",
    })
    void isFoundInCoordinators(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        find(what, PLANTED_IN_COORDINATORS + className, method, behaviour);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "transactions never time out, transaction.TransactionMachine, abort, NOTHING",
        "markers are not sent again, markers.MarkerDelivery, routeLater, NOTHING",
        "one written marker completes all, markers.PendingMarkers, isDone, TRUE",
        "a gateway counts markers as written that were rejected, markers.MarkerDelivery, isSettled, TRUE",
        "a late request ends the offsets of the next transaction, group.offsets.TransactionalOffsets, isEnded, TRUE",
    })
    void isFoundInCoordinatorsLater(
            String what, String className, String method, Behaviour behaviour) throws Exception {
        find(what, PLANTED_IN_COORDINATORS + className, method, behaviour);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a late marker ends the next transaction, storage.producer.ProducerStates, checkMarker, FIRST_CONSTANT",
        "an end counts before it is replicated, storage.producer.UnstableTransactions, awaitReplication, NOTHING",
        "a reused sequence counts as a duplicate, storage.producer.ProducerEntry, isOfEndedTransaction, NOTHING",
        "a start is not confirmed, storage.log.ProducerCheck, unconfirmed, NOTHING",
        "an open transaction holds nothing back, storage.producer.UnstableTransactions, begin, NOTHING",
    })
    void isFoundInBrokers(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        find(what, "broker." + className, method, behaviour);
    }

    private static void find(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        var mutant = new MutantLoader(className, method, behaviour);
        BugHunt.in(TransactionSimulation.class, mutant).mustFind(what, 400);
    }
}

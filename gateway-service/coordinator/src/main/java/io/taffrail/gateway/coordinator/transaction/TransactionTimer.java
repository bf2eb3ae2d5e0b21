package io.taffrail.gateway.coordinator.transaction;

/** The timers of the transaction coordinator. */
sealed interface TransactionTimer {

    /** An open transaction has reached its timeout. */
    record Overdue(String transactionalId) implements TransactionTimer {}

    /** The markers of a transaction are slow to be written. */
    record Slow(String transactionalId) implements TransactionTimer {}

    /** Triggers the periodic removal of unused transactional ids. */
    record Expiry() implements TransactionTimer {}
}

package io.taffrail.faults;

/**
 * One attempted append and its outcome.
 *
 * @param number the record's number within its client, from 0; the client and the number form the
 *     record's value
 * @param partition the partition of the record, or -1 if it is unknown
 * @param startNs the {@link System#nanoTime} of the first request; {@code endNs} is that of the
 *     outcome
 * @param offset the acknowledged offset, or -1 if there was no acknowledgement or it had no offset
 * @param mayRepeat whether the log may contain the record twice, because the client is not
 *     idempotent and one attempt got no response
 */
record WriteOperation(
        String client,
        long number,
        int partition,
        long startNs,
        long endNs,
        Outcome outcome,
        long offset,
        boolean mayRepeat) {

    /** The outcome that the client knows: written, rejected, unknown, or never committed. */
    enum Outcome {
        OK,
        FAILED,
        UNKNOWN,
        ABORTED
    }

    String value() {
        return client + ":" + number;
    }
}

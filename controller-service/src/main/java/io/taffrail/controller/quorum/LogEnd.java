package io.taffrail.controller.quorum;

/**
 * The last entry of a log.
 *
 * @param term the term in which the entry was written, or 0 if it is no longer known
 * @param index its index, or -1 for an empty log
 */
record LogEnd(long term, long index) {

    /**
     * Indexes and terms never decrease in a log, so a log that ends before either lacks the entry.
     */
    boolean mayContain(LogEnd entry) {
        return entry.index <= index && entry.term <= term;
    }

    @Override
    public String toString() {
        return term == 0 ? String.valueOf(index) : index + " of term " + term;
    }
}

package io.taffrail.protocol.wire;

/** The result of appending a batch under an {@link AppendCondition}. */
public sealed interface AppendOutcome {

    /**
     * The batch is in the log of all in-sync replicas.
     *
     * @param offset the offset of its first record; -1 for a duplicate whose offset is no longer
     *     known
     * @param logAppendTimeMs the log append time, or -1 if the batch kept its own timestamps
     */
    record Appended(long offset, long logAppendTimeMs) implements AppendOutcome {}

    /**
     * The key, or the whole log, has a newer record. Nothing was appended.
     *
     * @param offset the offset of the key's newest record; the log end offset if the condition is
     *     on the whole log
     */
    record Changed(long offset) implements AppendOutcome {}

    /**
     * The sender must read again: too much was appended since its read, or the log has lost records
     * that it saw. Nothing was appended.
     */
    record ReadAgain() implements AppendOutcome {}
}

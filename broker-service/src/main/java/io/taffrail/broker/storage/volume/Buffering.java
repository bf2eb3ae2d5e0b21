package io.taffrail.broker.storage.volume;

/** What a busy file keeps in memory. */
public enum Buffering {
    /** A few small appends, for one write to the page cache. They use the pool of small chunks. */
    APPENDS,

    /** Everything until its next sync, for a direct write. That needs a second file descriptor. */
    PIECES
}

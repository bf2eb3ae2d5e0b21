package io.taffrail.broker.storage.directory;

/**
 * What the checkpoints of a directory say about a log.
 *
 * @param startOffset -1 if they do not name the log
 * @param endOffset records up to here were on this disk
 * @param committedEnd records up to here were also committed
 */
public record Checkpointed(long startOffset, long endOffset, long committedEnd) {}

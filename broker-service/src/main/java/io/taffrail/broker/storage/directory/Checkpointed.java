package io.taffrail.broker.storage.directory;

/**
 * A log's offsets in the directory's checkpoints.
 *
 * @param startOffset -1 if the log is not listed
 * @param endOffset records up to this offset were on this disk
 * @param committedEnd records up to this offset were also committed
 */
public record Checkpointed(long startOffset, long endOffset, long committedEnd) {}

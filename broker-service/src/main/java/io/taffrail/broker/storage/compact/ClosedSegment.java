package io.taffrail.broker.storage.compact;

/**
 * The properties of an inactive segment that compaction needs.
 *
 * @param endOffset the base offset of the next segment
 * @param newestMs the largest timestamp or, if no record has one, the file's modification time
 */
public record ClosedSegment(long baseOffset, long endOffset, long sizeBytes, long newestMs) {}

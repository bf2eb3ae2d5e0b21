package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.segment.Segment;
import org.jspecify.annotations.Nullable;

/**
 * The end of a log that has to become durable, when that is all that has to: no file is new, none
 * was sealed, and everything before it is durable.
 *
 * @param log the name of the log's directory
 * @param position where in the segment the tail begins, in bytes
 * @param bytes its length; whole batches
 * @param copy those bytes, or null if they have to be read from the segment
 */
@SuppressWarnings("ArrayRecordComponent")
public record LogTail(
        String log, Segment segment, long position, int bytes, byte @Nullable [] copy) {}

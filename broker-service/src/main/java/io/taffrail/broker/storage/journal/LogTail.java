package io.taffrail.broker.storage.journal;

import io.taffrail.broker.storage.segment.Segment;
import org.jspecify.annotations.Nullable;

/**
 * The unsynced end of a log, if nothing else needs a sync: no file is new, no segment was sealed,
 * and all earlier data is durable.
 *
 * @param log the name of the log's directory
 * @param position the tail's byte position in the segment
 * @param bytes its length; whole batches
 * @param copy those bytes, or null if they must be read from the segment
 */
@SuppressWarnings("ArrayRecordComponent")
public record LogTail(
        String log, Segment segment, long position, int bytes, byte @Nullable [] copy) {}

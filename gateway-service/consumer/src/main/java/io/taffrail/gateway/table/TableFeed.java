package io.taffrail.gateway.table;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.RecordSink;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.gateway.stream.Subscription.Cursor;
import io.taffrail.kernel.fault.Rejected;

/**
 * Fills a table with what its subscription brings. The subscription begins with the oldest record
 * and deals with leaders that move and partitions that are added. On its thread.
 */
final class TableFeed implements RecordSink {

    private final TopicTable table;
    private final Subscription subscription;

    TableFeed(TopicTable table, Subscription subscription) {
        this.table = table;
        this.subscription = subscription;
    }

    @Override
    public int records(
            FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume) {
        table.take(chunk);
        return to;
    }

    @Override
    public boolean hasRoom() {
        followPositions();
        return true;
    }

    @Override
    public void flush() {
        followPositions();
    }

    /** Positions also pass offsets that have no records. */
    private void followPositions() {
        for (Cursor cursor : subscription.cursors()) {
            table.partition(cursor.partition()).readUpTo(cursor.position());
        }
    }

    @Override
    public void reset(TopicPartition partition, long fromOffset, long toOffset) {
        table.partition(partition).restartAt(toOffset);
    }

    @Override
    public void refused(Rejected rejected) {
        table.fail(rejected);
    }

    @Override
    public void moved(Subscription resume) {}

    @Override
    public void caughtUp() {}

    @Override
    public void skipped(TopicPartition partition, long count) {}

    @Override
    public void tooSlow() {}

    @Override
    public void idle() {}

    @Override
    public boolean hasSignsOfLife() {
        return false;
    }
}

package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/** Records its calls, and blocks at each record until the test releases it. Thread-safe. */
public final class HeldSink implements RecordSink {

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final Semaphore taken = new Semaphore(0);
    private boolean isHolding;

    /** The calls so far. */
    public List<String> heard() {
        return heard;
    }

    /** Accepts this many more records. */
    public void take(int records) {
        taken.release(records);
    }

    @Override
    public boolean hasRoom() {
        if (isHolding) {
            taken.acquireUninterruptibly();
            isHolding = false;
        }
        return true;
    }

    @Override
    public int records(
            FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume) {
        if (isHolding) {
            return from;
        }
        isHolding = true;
        heard.add("record " + chunk.offset(from));
        return from + 1;
    }

    @Override
    public void moved(Subscription resume) {}

    @Override
    public void caughtUp() {
        heard.add("caught up");
    }

    @Override
    public void skipped(TopicPartition partition, long count) {
        heard.add("skipped " + count);
    }

    @Override
    public void reset(TopicPartition partition, long fromOffset, long toOffset) {}

    @Override
    public void rejected(Rejection rejected) {
        heard.add("refused");
    }

    @Override
    public void tooSlow() {
        heard.add("too slow");
    }

    @Override
    public void flush() {}

    @Override
    public void idle() {}

    @Override
    public boolean sendsHeartbeats() {
        return false;
    }
}

package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease.Mark;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The positions that a member's client has not read yet. A client without pongs never confirms any,
 * so beyond a limit only the latest of each partition is kept. Thread-safe.
 */
final class UnreadMarks {
    static final int WAITS_MAX = 1_024;

    private final Executor whenRead;
    private final Consumer<List<Mark>> onRead;

    // Guarded by this.
    private final Map<TopicPartition, Mark> deferred = new LinkedHashMap<>();
    private int waits;

    /**
     * @param whenRead runs a task once the client has read everything that was sent before
     */
    UnreadMarks(Executor whenRead, Consumer<List<Mark>> onRead) {
        this.whenRead = whenRead;
        this.onRead = onRead;
    }

    /** Everything before the marks has been sent. */
    void add(List<Mark> marks) {
        if (!marks.isEmpty() && beginWaitOrDefer(marks)) {
            await(marks);
        }
    }

    private void await(List<Mark> marks) {
        whenRead.execute(() -> {
            onRead.accept(marks);
            List<Mark> next = takeDeferredOrEndWait();
            if (!next.isEmpty()) {
                await(next);
            }
        });
    }

    private synchronized boolean beginWaitOrDefer(List<Mark> marks) {
        if (waits == WAITS_MAX) {
            marks.forEach(mark -> deferred.put(mark.lease().partition, mark));
            return false;
        }
        waits++;
        return true;
    }

    private synchronized List<Mark> takeDeferredOrEndWait() {
        if (deferred.isEmpty()) {
            waits--;
            return List.of();
        }
        List<Mark> marks = List.copyOf(deferred.values());
        deferred.clear();
        return marks;
    }
}

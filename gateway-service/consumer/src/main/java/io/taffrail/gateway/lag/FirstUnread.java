package io.taffrail.gateway.lag;

import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.ReadCursor;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * When records were written. Reads one batch for each, or more where compaction has left batches
 * without records, a few at a time. It remembers what it read: the record at an offset stays what
 * it is, so a group that stands still costs nothing.
 */
public final class FirstUnread {

    /** No bound on the reads of one question. */
    public static final int ALL = Integer.MAX_VALUE;

    private static final int AT_A_TIME = 8;

    /** How many fetches one offset may take, and what those after the first may bring. */
    private static final int FETCHES_MAX = 5;

    private static final int FURTHER_BYTES = 64 * 1024;
    private static final int REMEMBERED_MAX = 20_000;

    private final PartitionReader reader;
    private final ClusterMetadata metadata;
    private final LinkedHashMap<Place, Long> remembered =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<Place, Long> eldest) {
                    return size() > REMEMBERED_MAX;
                }
            };

    /** A topic that is created again under the same name has other records at the same offsets. */
    private record Place(UUID topicId, int partition, long offset) {}

    public FirstUnread(PartitionReader reader, ClusterMetadata metadata) {
        this.reader = reader.of(Isolation.COMMITTED);
        this.metadata = metadata;
    }

    /**
     * The time of the first record at or after that offset of each partition, in milliseconds since
     * 1970; where it cannot be read, or not within so many reads, the partition is left out. What
     * is not read for lack of reads is what comes last.
     */
    CompletableFuture<Map<At, Long>> times(Collection<At> wanted, int readsMax) {
        var question = new Question();
        for (At at : wanted) {
            Place place = place(at);
            Long known = place == null ? null : recall(place);
            if (known != null) {
                question.found.put(at, known);
            } else if (place != null && question.due.size() < readsMax) {
                question.due.add(at);
            }
        }
        question.begin();
        return question.answer;
    }

    /** An offset in a partition. */
    record At(TopicPartition partition, long offset) {}

    private @Nullable Place place(At at) {
        TopicImage topic = metadata.image().topic(at.partition().topic());
        return topic == null
                ? null
                : new Place(topic.id(), at.partition().partition(), at.offset());
    }

    private @Nullable Long recall(Place place) {
        synchronized (remembered) {
            return remembered.get(place);
        }
    }

    private void remember(At at, long timeMs) {
        Place place = place(at);
        if (place != null) {
            synchronized (remembered) {
                remembered.put(place, timeMs);
            }
        }
    }

    /** One look-up: some reads are in flight, and the others wait for their turn. */
    private final class Question {

        final ArrayDeque<At> due = new ArrayDeque<>();
        final Map<At, Long> found = new HashMap<>();
        final CompletableFuture<Map<At, Long>> answer = new CompletableFuture<>();
        private int underWay;

        void begin() {
            for (int i = 0; i < AT_A_TIME; i++) {
                next();
            }
        }

        private void next() {
            At at;
            synchronized (this) {
                at = due.poll();
                if (at == null) {
                    if (underWay == 0) {
                        answer.complete(found);
                    }
                    return;
                }
                underWay++;
            }
            read(at, at.offset(), FETCHES_MAX);
        }

        private void read(At at, long from, int fetchesLeft) {
            int bytesMax = fetchesLeft == FETCHES_MAX ? 1 : FURTHER_BYTES;
            // On another thread: with answers that are already there, the calls would nest one
            // level for each.
            new ReadCursor(reader, at.partition(), from)
                    .read(bytesMax, 0)
                    .whenCompleteAsync((fetched, _) -> take(at, from, fetchesLeft, fetched));
        }

        private void take(At at, long from, int fetchesLeft, @Nullable Read fetched) {
            Look look = new Look(null, from);
            try {
                if (fetched instanceof Read.Records records) {
                    look = look(records);
                }
            } finally {
                boolean goesOn = look.nextOffset() > from && fetchesLeft > 1;
                if (goesOn) {
                    read(at, look.nextOffset(), fetchesLeft - 1);
                } else {
                    // The wait for all of them must end even if one has failed.
                    took(at, look.timeMs());
                }
            }
        }

        private void took(At at, @Nullable Long timeMs) {
            synchronized (this) {
                underWay--;
                if (timeMs != null) {
                    found.put(at, timeMs);
                }
            }
            if (timeMs != null) {
                remember(at, timeMs);
            }
            next();
        }
    }

    /**
     * What was found in some batches.
     *
     * @param timeMs of the first record; null when there was none, or it has no time
     * @param nextOffset where to look for a first record; the same offset when that is no use
     */
    private record Look(@Nullable Long timeMs, long nextOffset) {}

    private static Look look(Read.Records records) {
        Look[] found = {new Look(null, records.nextOffset())};
        try {
            records.forEach(first -> {
                found[0] =
                        new Look(
                                first.timestamp() < 0 ? null : first.timestamp(),
                                records.fromOffset());
                return false;
            });
            return found[0];
        } catch (CorruptBatchException e) {
            // The lag in records is still correct; the lag in time is not known.
            return new Look(null, records.fromOffset());
        }
    }
}

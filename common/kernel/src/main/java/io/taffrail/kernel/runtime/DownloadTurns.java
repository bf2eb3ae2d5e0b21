package io.taffrail.kernel.runtime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Limits the partitions for which one reader downloads records from object storage, so that it has
 * read each block before the broker needs the memory. The other partitions wait in order. A turn
 * lasts from a download until the reader needs the next one. Thread-safe.
 *
 * @param <K> a partition
 */
public final class DownloadTurns<K> {
    /** A broker's message while records wait for their download. Gateways recognize it. */
    public static final String PENDING =
            "the records are being downloaded from object storage: retry";

    private static final int TURNS_MIN = 2;
    private static final int TURNS_MAX = 16;
    private static final long RECENT_MS = 1_000;

    /** Ends the turn of a partition whose next records were already there. */
    private static final long TURN_BYTES_MAX = 2 << 20;

    private static final long UNUSED_MS_MAX = 30_000;

    private static final class Turn {
        final long offset;
        final Supplier<CompletableFuture<Boolean>> download;
        final Runnable wake;
        boolean isLoading = true;
        boolean isScant;
        long usedMs;
        long readBytes;

        Turn(long offset, Supplier<CompletableFuture<Boolean>> download, Runnable wake) {
            this.offset = offset;
            this.download = download;
            this.wake = wake;
        }
    }

    private final LongSupplier stopwatchMs;
    private final LinkedHashMap<K, Turn> waiting = new LinkedHashMap<>();
    private final Map<K, Turn> current = new HashMap<>();

    /** When the recent turns with records ended. A fast reader gets more turns at a time. */
    private final Deque<Long> endedMs = new ArrayDeque<>();

    /** So that readers of local records take no lock. */
    private volatile boolean isEmpty = true;

    public DownloadTurns(LongSupplier stopwatchMs) {
        this.stopwatchMs = stopwatchMs;
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    /**
     * Reports that the records at the offset are not in the broker's memory.
     *
     * @param download called on any thread at the partition's turn; completes with whether to wake
     *     the reader, which otherwise retries by itself
     */
    public void onMissed(
            K partition,
            long offset,
            Supplier<CompletableFuture<Boolean>> download,
            Runnable wake) {
        change(() -> {
            Turn turn = current.get(partition);
            if (turn == null || !turn.isLoading) {
                end(partition);
                waiting.put(partition, new Turn(offset, download, wake));
            }
        });
    }

    /** Whether a read at the offset would find nothing before its download has ended. */
    public boolean isAwaited(K partition, long offset) {
        if (isEmpty) {
            return false;
        }
        synchronized (this) {
            Turn turn = current.getOrDefault(partition, waiting.get(partition));
            return turn != null && turn.isLoading && turn.offset == offset;
        }
    }

    /** Reports progress in the partition. */
    public void onRead(K partition, long bytes) {
        if (!isEmpty) {
            change(() -> {
                waiting.remove(partition);
                if (current.get(partition) instanceof Turn turn) {
                    turn.usedMs = stopwatchMs.getAsLong();
                    turn.readBytes += bytes;
                    if (turn.readBytes >= TURN_BYTES_MAX) {
                        end(partition);
                    }
                }
            });
        }
    }

    /**
     * Reports that the partition yields less than the reader has room for, so it needs more turns.
     */
    public void onScant(K partition) {
        if (!isEmpty) {
            change(() -> {
                if (current.get(partition) instanceof Turn turn) {
                    turn.isScant = true;
                }
            });
        }
    }

    /** Reports that the reader wants nothing from the partition now. */
    public void onIdle(K partition) {
        if (!isEmpty) {
            change(() -> {
                waiting.remove(partition);
                end(partition);
            });
        }
    }

    /** Forgets the partitions that the reader no longer has. */
    public void retain(Predicate<K> isKept) {
        if (!isEmpty) {
            change(() -> {
                waiting.keySet().removeIf(isKept.negate());
                current.keySet().removeIf(isKept.negate());
            });
        }
    }

    private void end(K partition) {
        if (current.remove(partition) instanceof Turn turn && turn.readBytes > 0) {
            endedMs.add(stopwatchMs.getAsLong());
        }
    }

    private void change(Runnable change) {
        List<Turn> begun = new ArrayList<>();
        synchronized (this) {
            change.run();
            long nowMs = stopwatchMs.getAsLong();
            while (!endedMs.isEmpty() && nowMs - endedMs.element() >= RECENT_MS) {
                endedMs.remove();
            }
            current.values()
                    .removeIf(turn -> !turn.isLoading && nowMs - turn.usedMs > UNUSED_MS_MAX);
            long scant = current.values().stream().filter(turn -> turn.isScant).count();
            long turnsMax = Math.min(TURNS_MAX, Math.max(TURNS_MIN, endedMs.size() / 2) + scant);
            while (!waiting.isEmpty() && current.size() < turnsMax) {
                Map.Entry<K, Turn> next = waiting.pollFirstEntry();
                current.put(next.getKey(), next.getValue());
                begun.add(next.getValue());
            }
            isEmpty = waiting.isEmpty() && current.isEmpty();
        }
        for (Turn turn : begun) {
            var _ =
                    turn.download
                            .get()
                            .whenComplete((wakes, _) -> onLoaded(turn, Boolean.TRUE.equals(wakes)));
        }
    }

    private void onLoaded(Turn turn, boolean wakes) {
        synchronized (this) {
            turn.isLoading = false;
            turn.usedMs = stopwatchMs.getAsLong();
        }
        if (wakes) {
            turn.wake.run();
        }
    }
}

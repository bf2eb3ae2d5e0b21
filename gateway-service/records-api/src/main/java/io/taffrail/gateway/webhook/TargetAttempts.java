package io.taffrail.gateway.webhook;

import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The recent attempts of the targets that a gateway sends to. When it is full, it forgets the
 * targets that have been quiet longest. Thread-safe.
 */
final class TargetAttempts {

    private static final int PER_TARGET = 10;

    /** An attempt with its id and the start of its response, and its share of the map. */
    private static final int ATTEMPT_BYTES = 512;

    /**
     * @param of identifies the webhook. A new one with the same name has no attempts
     */
    private record Key(Targets of, String key) {}

    /** Successes and failures are kept separately, so that neither displaces the other. */
    private final class Recent {
        final SequencedMap<Key, Deque<Attempt>> byTarget = new LinkedHashMap<>();
        int count;

        void add(Key key, Attempt attempt) {
            Deque<Attempt> kept =
                    Objects.requireNonNullElseGet(byTarget.remove(key), () -> new ArrayDeque<>(1));
            byTarget.put(key, kept);
            kept.addFirst(attempt);
            if (kept.size() > PER_TARGET) {
                kept.removeLast();
            } else if (++count > attemptsMax) {
                count -= byTarget.pollFirstEntry().getValue().size();
            }
        }

        void remove(Predicate<Key> isRemoved) {
            byTarget.keySet().removeIf(isRemoved);
            count = byTarget.values().stream().mapToInt(Deque::size).sum();
        }

        void remove(Key key) {
            count -= byTarget.remove(key) instanceof Deque<Attempt> kept ? kept.size() : 0;
        }
    }

    private final long attemptsMax;
    private final Recent successes = new Recent();
    private final Recent failures = new Recent();

    TargetAttempts(long bytesMax) {
        this.attemptsMax = Math.max(PER_TARGET, bytesMax / 2 / ATTEMPT_BYTES);
    }

    synchronized void add(Targets of, String key, Attempt attempt) {
        (attempt.outcome() == AttemptOutcome.DELIVERED ? successes : failures)
                .add(new Key(of, key), attempt);
    }

    synchronized List<Attempt> newestFirst(Targets of, String key) {
        return Stream.of(successes, failures)
                .flatMap(each -> Stream.ofNullable(each.byTarget.get(new Key(of, key))))
                .flatMap(Deque::stream)
                .sorted(Comparator.comparingLong(Attempt::startMs).reversed())
                .toList();
    }

    synchronized void forget(Targets of, String key) {
        successes.remove(new Key(of, key));
        failures.remove(new Key(of, key));
    }

    synchronized void forget(Targets of) {
        successes.remove(key -> key.of == of);
        failures.remove(key -> key.of == of);
    }
}

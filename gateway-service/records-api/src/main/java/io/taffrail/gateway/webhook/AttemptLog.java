package io.taffrail.gateway.webhook;

import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * A webhook's recent attempts. Successes are stored separately, so that they do not displace the
 * failures.
 */
final class AttemptLog {

    private static final int KEPT = 50;

    private final Deque<Attempt> successes = new ArrayDeque<>();
    private final Deque<Attempt> failures = new ArrayDeque<>();

    synchronized void add(Attempt attempt) {
        Deque<Attempt> kept = attempt.outcome() == AttemptOutcome.DELIVERED ? successes : failures;
        kept.addFirst(attempt);
        if (kept.size() > KEPT) {
            kept.removeLast();
        }
    }

    synchronized List<Attempt> newestFirst() {
        return Stream.concat(successes.stream(), failures.stream())
                .sorted(Comparator.comparingLong(Attempt::startMs).reversed())
                .toList();
    }

    synchronized void clear() {
        successes.clear();
        failures.clear();
    }
}

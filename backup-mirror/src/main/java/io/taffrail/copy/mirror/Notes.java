package io.taffrail.copy.mirror;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Passes sentences to the operator, each once. Thread-safe. */
final class Notes {

    private static final int REMEMBERED_MAX = 20_000;

    private final Consumer<String> operator;
    private final Set<String> passed = new HashSet<>();

    Notes(Consumer<String> operator) {
        this.operator = operator;
    }

    synchronized void add(String sentence) {
        if (passed.size() == REMEMBERED_MAX) {
            passed.clear();
        }
        if (passed.add(sentence)) {
            operator.accept(sentence);
        }
    }

    /** The sentence no longer applies, so it is passed on if it applies again. */
    synchronized void forget(String sentence) {
        passed.remove(sentence);
    }

    /** Adds a sentence that lists the names, if there are any. */
    void add(String format, Set<String> names) {
        about(format, names).ifPresent(this::add);
    }

    static Optional<String> about(String format, Set<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(format.formatted(String.join(", ", names)));
    }
}

package io.taffrail.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.cluster.Violation;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation with a planted bug until a checker reports a {@link Violation} for a seed that
 * passes without the bug. Other exceptions do not count: they show only that the mutation crashes.
 */
public final class BugHunt {

    private final Class<?> simulation;
    private final MutantLoader mutant;
    private final LongPredicate candidates;
    private @Nullable Throwable firstCrash;

    private BugHunt(Class<?> simulation, MutantLoader mutant, LongPredicate candidates) {
        this.simulation = simulation;
        this.mutant = mutant;
        this.candidates = candidates;
    }

    /**
     * @param simulation a class with a constructor that takes a seed, and a method {@code run()}
     */
    public static BugHunt in(Class<?> simulation, MutantLoader mutant) {
        return new BugHunt(simulation, mutant, _ -> true);
    }

    /** Skips all other seeds. */
    public BugHunt among(LongPredicate seeds) {
        return new BugHunt(simulation, mutant, candidates.and(seeds));
    }

    /**
     * @param bug describes the bug in reports
     * @param seeds the search ends before this seed
     */
    public void mustFind(String bug, int seeds) throws ReflectiveOperationException {
        mustFind(bug, seeds, KnownSeeds.OF_PROJECT);
    }

    void mustFind(String bug, int seeds, KnownSeeds known) throws ReflectiveOperationException {
        Class<?> mutated = mutant.loadClass(simulation.getName());
        assertThat(mutant.plant()).as("methods changed to plant: %s", bug).isPositive();
        if (known.find(simulation, bug, seeds, candidates.and(seed -> shows(bug, mutated, seed)))
                .isEmpty()) {
            throw new AssertionError(
                    "no checker reported a violation in %d seeds: %s".formatted(seeds, bug),
                    firstCrash);
        }
    }

    private boolean shows(String bug, Class<?> mutated, long seed) {
        Throwable failure = failureOf(mutated, seed);
        Throwable violation = violationIn(failure);
        if (violation == null) {
            firstCrash = firstCrash == null ? failure : firstCrash;
            return false;
        }
        Throwable unrelated = failureOf(simulation, seed);
        if (unrelated != null) {
            throw new AssertionError(
                    "seed %d also fails without the bug: %s".formatted(seed, bug), unrelated);
        }
        System.out.printf(
                "%s: seed %d: %s%n",
                bug, seed, violation.getMessage().lines().findFirst().orElse(""));
        return true;
    }

    private static @Nullable Throwable violationIn(@Nullable Throwable failure) {
        // The mutant has its own copy of the class.
        return failure == null || failure.getClass().getName().equals(Violation.class.getName())
                ? failure
                : violationIn(failure.getCause());
    }

    private static @Nullable Throwable failureOf(Class<?> simulation, long seed) {
        try {
            Constructor<?> ofSeed = simulation.getDeclaredConstructor(long.class);
            Method run = simulation.getDeclaredMethod("run");
            ofSeed.setAccessible(true);
            run.setAccessible(true);
            run.invoke(ofSeed.newInstance(seed));
            return null;
        } catch (InvocationTargetException e) {
            return e.getCause();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(simulation + " is not a simulation", e);
        }
    }
}

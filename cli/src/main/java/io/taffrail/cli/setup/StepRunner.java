package io.taffrail.cli.setup;

import io.taffrail.cli.command.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Runs steps in their order. Neighbours that change different groups run together, because a new
 * queue spends most of its time waiting for a lease.
 *
 * @param applied receives the changes of each successful step
 */
record StepRunner(Problems problems, Consumer<Change> applied) {

    private static final int CONCURRENT_MAX = 32;

    /**
     * @throws CommandFailure for the first step that has failed
     */
    void run(List<Step> steps) throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (List<Step> round : rounds(steps)) {
                List<Future<Step>> results =
                        threads.invokeAll(round.stream().map(this::callOf).toList());
                results.stream()
                        .filter(each -> each.state() == Future.State.SUCCESS)
                        .forEach(each -> each.resultNow().changes().forEach(applied));
                for (Future<Step> each : results) {
                    if (each.state() == Future.State.FAILED) {
                        throw each.exceptionNow() instanceof RuntimeException e
                                ? e
                                : new IllegalStateException(each.exceptionNow());
                    }
                }
            }
        }
    }

    private static List<List<Step>> rounds(List<Step> steps) {
        List<List<Step>> rounds = new ArrayList<>();
        for (Step step : steps) {
            if (rounds.isEmpty()
                    || rounds.getLast().size() == CONCURRENT_MAX
                    || !rounds.getLast().stream().allMatch(step::isIndependentOf)) {
                rounds.add(new ArrayList<>());
            }
            rounds.getLast().add(step);
        }
        return rounds;
    }

    private Callable<Step> callOf(Step step) {
        return () -> {
            try {
                step.task().run();
                return step;
            } catch (Rejection | CommandFailure e) {
                throw new CommandFailure(
                        problems.located(step.line(), String.valueOf(e.getMessage()))
                                + "\nThe earlier changes remain in effect. Apply the file again to continue.");
            }
        };
    }
}

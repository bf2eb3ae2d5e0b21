package io.taffrail.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.command.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Which steps of {@code taffrail apply} run together, and what a failure among them reports. */
class StepRunnerTest {

    private final List<String> applied = new ArrayList<>();
    private final StepRunner runner =
            new StepRunner(new Problems("file"), change -> applied.add(change.name()));

    private static Step step(int line, String group, Step.Task task) {
        var change = Change.of(true, Section.QUEUES, "line " + line, List.of(), List.of());
        return new Step(line, List.of(change), "", group, task);
    }

    @Test
    void stepsOfDifferentGroupsRunTogetherAndAreReportedInOrder() throws InterruptedException {
        var second = new CountDownLatch(1);

        runner.run(List.of(step(1, "a", second::await), step(2, "b", second::countDown)));

        assertThat(applied).containsExactly("line 1", "line 2");
    }

    @Test
    void aStepFollowsThoseOfItsGroupAndAllWithoutOne() throws InterruptedException {
        runner.run(
                List.of(
                        step(1, null, () -> {}),
                        step(2, "a", () -> assertThat(applied).hasSize(1)),
                        step(3, "b", () -> {}),
                        step(4, "a", () -> assertThat(applied).hasSize(3)),
                        step(5, null, () -> assertThat(applied).hasSize(4))));

        assertThat(applied).hasSize(5);
    }

    @Test
    void aFailureReportsWhatHasSucceededBesideItAndStartsNothingElse() {
        var later = new CountDownLatch(1);
        List<Step> steps =
                List.of(
                        step(
                                1,
                                "a",
                                () -> {
                                    throw new Rejection("too many webhooks");
                                }),
                        step(2, "b", () -> {}),
                        step(3, null, later::countDown));

        assertThatThrownBy(() -> runner.run(steps))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll("file:1", "too many webhooks", "Apply the file again");

        assertThat(applied).containsExactly("line 2");
        assertThat(later.getCount()).isOne();
    }
}

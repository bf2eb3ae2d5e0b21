package io.taffrail.cli.doctor;

import org.jspecify.annotations.Nullable;

/**
 * The result of one diagnostic step.
 *
 * @param step what was checked
 * @param text the description of the result
 * @param remedy how to fix a failure, or null
 */
record StepResult(String step, Outcome outcome, String text, @Nullable String remedy) {

    enum Outcome {
        OK("✓"),
        WRONG("✗"),
        /** It works, but could work better. The exit status stays 0. */
        ADVICE("!"),
        /** The step was not possible, or was not requested. */
        SKIPPED("-");

        private final String sign;

        Outcome(String sign) {
            this.sign = sign;
        }

        String sign() {
            return sign;
        }
    }

    static StepResult ok(String step, String text) {
        return new StepResult(step, Outcome.OK, text, null);
    }

    static StepResult failed(String step, String text, String remedy) {
        return new StepResult(step, Outcome.WRONG, text, remedy);
    }

    static StepResult advice(String step, String text, String remedy) {
        return new StepResult(step, Outcome.ADVICE, text, remedy);
    }

    static StepResult skipped(String step, String text) {
        return new StepResult(step, Outcome.SKIPPED, text, null);
    }
}

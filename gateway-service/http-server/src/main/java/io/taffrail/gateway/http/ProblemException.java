package io.taffrail.gateway.http;

import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.fault.Rejected;
import org.jspecify.annotations.Nullable;

/** Carries a problem to the servlet, which sends it as the response. It has no stack trace. */
public final class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    public ProblemException(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    /** The value of a successful result. */
    public static <T> T orProblem(Answer<T> result) {
        return switch (result) {
            case Answer.Given<T> given -> given.value();
            case Answer.Refused<T> refused ->
                    throw new ProblemException(Problem.of(refused.rejected()));
        };
    }

    /** Throws unless the rejection is null. */
    public static void orProblem(@Nullable Rejected rejected) {
        if (rejected != null) {
            throw new ProblemException(Problem.of(rejected));
        }
    }

    public Problem problem() {
        return problem;
    }
}

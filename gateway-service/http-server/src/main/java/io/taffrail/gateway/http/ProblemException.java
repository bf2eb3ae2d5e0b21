package io.taffrail.gateway.http;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.Rejection;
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
    public static <T> T orProblem(CallResult<T> result) {
        return switch (result) {
            case CallResult.Success<T> given -> given.value();
            case CallResult.Failure<T> rejected ->
                    throw new ProblemException(Problem.of(rejected.rejected()));
        };
    }

    /** Throws unless the rejection is null. */
    public static void orProblem(@Nullable Rejection rejection) {
        if (rejection != null) {
            throw new ProblemException(Problem.of(rejection));
        }
    }

    public Problem problem() {
        return problem;
    }
}

package io.taffrail.controller.rest;

import org.springframework.core.NestedRuntimeException;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.transaction.TransactionException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

/** Maps the errors of this API to problem+json (RFC 9457). */
@RestControllerAdvice(basePackageClasses = Problems.class)
public class Problems {

    Problems() {}

    @ExceptionHandler
    ProblemDetail onBadQuery(InvalidQueryException bad) {
        return problem(String.valueOf(bad.getMessage()));
    }

    @ExceptionHandler
    ProblemDetail onWrongType(MethodArgumentTypeMismatchException wrong) {
        Class<?> type = wrong.getRequiredType();
        return problem(
                "%s '%s' is not of type %s"
                        .formatted(
                                wrong.getName(),
                                wrong.getValue(),
                                type == null ? "required here" : type.getSimpleName()));
    }

    /**
     * For example on a full disk, or while the database server is down. The controller keeps
     * working without its database.
     */
    @ExceptionHandler({DataAccessException.class, TransactionException.class})
    ProblemDetail onDatabase(NestedRuntimeException failure) {
        var problem =
                ProblemDetail.forStatusAndDetail(
                        HttpStatus.SERVICE_UNAVAILABLE,
                        "the database of this controller is unavailable: "
                                + failure.getMostSpecificCause().getMessage()
                                + "; check its server and disk, and query another controller meanwhile");
        problem.setTitle("The metadata view is unavailable");
        return problem;
    }

    private static ProblemDetail problem(String detail) {
        var problem = ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, detail);
        problem.setTitle("Invalid request");
        return problem;
    }
}

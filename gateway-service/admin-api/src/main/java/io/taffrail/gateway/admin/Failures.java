package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.http.DryRunResult;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.ResponseAbort;
import io.taffrail.plan.PlanException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

/**
 * Turns the exceptions of controllers into responses, in the format of the API that the path
 * belongs to. It precedes Spring's own advice, which has only one format.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
@RestControllerAdvice(basePackageClasses = Failures.class)
public class Failures {

    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    /** The body of an error response. */
    record Failure(@JsonProperty("error_code") int errorCode, String message) {}

    @ExceptionHandler
    ResponseEntity<?> onDryRun(DryRunResult result) {
        return result.toResponse();
    }

    @ExceptionHandler
    ResponseEntity<?> onPlan(PlanException failure, HttpServletRequest request) {
        return respond(PlanRequest.of(request).problem(failure), request);
    }

    @ExceptionHandler
    ResponseEntity<?> onProblem(ProblemException failure, HttpServletRequest request) {
        return respond(failure.problem(), request);
    }

    /** {@link AdminRequestReader} explains errors within a body; here the body is missing. */
    @ExceptionHandler
    ResponseEntity<?> onBody(HttpMessageNotReadableException failure, HttpServletRequest request) {
        return respond(
                Problem.badRequest(
                        "The request body is missing or incomplete. Send one JSON object."),
                request);
    }

    @ExceptionHandler
    ResponseEntity<?> onNumber(
            MethodArgumentTypeMismatchException failure, HttpServletRequest request) {
        return respond(
                Problem.badRequest(
                        failure.getName()
                                + " "
                                + failure.getValue()
                                + (failure.getRequiredType() == boolean.class
                                        ? " is invalid. Use true or false."
                                        : " is invalid. See /swagger-ui.html for the valid values.")),
                request);
    }

    @ExceptionHandler
    ResponseEntity<?> onMediaType(
            HttpMediaTypeNotSupportedException failure, HttpServletRequest request) {
        return respond(Problem.notJson(request.getContentType()), request);
    }

    @ExceptionHandler
    @Nullable ResponseEntity<?> onIncomplete(
            IncompleteResponseException failure, HttpServletRequest request) {
        ResponseAbort.mark(request, failure);
        return null;
    }

    @ExceptionHandler
    @Nullable ResponseEntity<?> onOther(
            Exception failure, HttpServletRequest request, HttpServletResponse response) {
        if (failure instanceof ErrorResponse known) {
            int status = known.getStatusCode().value();
            String detail = known.getBody().getDetail();
            return respond(
                    new Problem(
                            status,
                            status,
                            "http",
                            "Request failed",
                            detail == null ? "HTTP status " + status : detail,
                            false),
                    request);
        }
        LOG.error("{} {} failed", request.getMethod(), request.getRequestURI(), failure);
        if (response.isCommitted()) {
            ResponseAbort.mark(request);
            return null;
        }
        return respond(Problem.internalError(), request);
    }

    protected static ResponseEntity<?> respond(Problem problem, HttpServletRequest request) {
        String accept = request.getHeader("Accept");
        String path = request.getServletPath();
        boolean isOurForm =
                !(path.startsWith("/v3") || path.startsWith("/brokers"))
                        || (accept != null && accept.contains(Problem.MEDIA_TYPE));
        var response = ResponseEntity.status(isOurForm ? problem.status() : problem.proxyStatus());
        if (problem.retryable()) {
            response.header("Retry-After", Long.toString(problem.retryAfterS()));
        }
        if (isOurForm) {
            return response.contentType(MediaType.APPLICATION_PROBLEM_JSON)
                    .body(problem.toJson(request.getRequestURI()));
        }
        return response.contentType(MediaType.APPLICATION_JSON)
                .body(new Failure(problem.errorCode(), problem.detail()));
    }
}

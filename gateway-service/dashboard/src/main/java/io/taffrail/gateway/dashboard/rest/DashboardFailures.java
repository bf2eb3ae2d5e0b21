package io.taffrail.gateway.dashboard.rest;

import io.taffrail.gateway.dashboard.Channel.BadChannel;
import io.taffrail.gateway.http.DryRunResult;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

/** Answers failed requests with problem+json. */
@Order(Ordered.HIGHEST_PRECEDENCE)
@RestControllerAdvice(basePackageClasses = DashboardFailures.class)
public final class DashboardFailures {

    private static final Logger LOG = LoggerFactory.getLogger(DashboardFailures.class);

    @ExceptionHandler
    ResponseEntity<?> onDryRun(DryRunResult result) {
        return result.toResponse();
    }

    @ExceptionHandler
    ResponseEntity<?> onProblem(ProblemException failure, HttpServletRequest request) {
        return answer(failure.problem(), request);
    }

    @ExceptionHandler
    ResponseEntity<?> onChannel(BadChannel failure, HttpServletRequest request) {
        return answer(Problem.badRequest(String.valueOf(failure.getMessage())), request);
    }

    @ExceptionHandler
    ResponseEntity<?> onNumber(
            MethodArgumentTypeMismatchException failure, HttpServletRequest request) {
        return answer(
                Problem.badRequest(
                        failure.getName()
                                + " "
                                + failure.getValue()
                                + " is not a valid value: see /swagger-ui.html"),
                request);
    }

    @ExceptionHandler
    ResponseEntity<?> onMissing(
            MissingServletRequestParameterException failure, HttpServletRequest request) {
        return answer(
                Problem.badRequest(
                        failure.getParameterName() + " is missing: see /swagger-ui.html"),
                request);
    }

    @ExceptionHandler
    ResponseEntity<?> onBody(HttpMessageNotReadableException failure, HttpServletRequest request) {
        return answer(
                Problem.badRequest("the body is missing or truncated: send one JSON object"),
                request);
    }

    @ExceptionHandler
    ResponseEntity<?> onMediaType(
            HttpMediaTypeNotSupportedException failure, HttpServletRequest request) {
        return answer(Problem.isNotJson(request.getContentType()), request);
    }

    @ExceptionHandler
    ResponseEntity<?> onOther(Exception failure, HttpServletRequest request) {
        LOG.error("{} {} failed", request.getMethod(), request.getRequestURI(), failure);
        return answer(
                new Problem(
                        500,
                        500,
                        "internal",
                        "Internal error",
                        "internal error in the gateway; see its log",
                        true),
                request);
    }

    private static ResponseEntity<?> answer(Problem problem, HttpServletRequest request) {
        var response = ResponseEntity.status(problem.status());
        if (problem.retryable()) {
            response.header("Retry-After", Long.toString(problem.retryAfterS()));
        }
        return response.contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .body(problem.toJson(request.getRequestURI()));
    }
}

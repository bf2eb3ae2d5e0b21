package io.taffrail.gateway.admin;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ResponseEntity;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.servlet.resource.NoResourceFoundException;

/**
 * Error responses for requests that match no controller, in the format of the API that the path
 * belongs to. Ordered after the package-specific advice.
 */
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
@RestControllerAdvice
public final class UnknownPaths {

    @ExceptionHandler
    ResponseEntity<?> onProblem(ProblemException failure, HttpServletRequest request) {
        return Failures.respond(failure.problem(), request);
    }

    @ExceptionHandler
    ResponseEntity<?> onPath(NoResourceFoundException failure, HttpServletRequest request) {
        return Failures.respond(unknownPath(request.getRequestURI()), request);
    }

    /** The error for an unknown path. */
    public static Problem unknownPath(String path) {
        return Problem.notFound(
                "There is no resource at "
                        + path
                        + ". See /openapi.json for the available routes.");
    }

    @ExceptionHandler
    ResponseEntity<?> onMethod(
            HttpRequestMethodNotSupportedException failure, HttpServletRequest request) {
        String[] methods = Objects.requireNonNullElse(failure.getSupportedMethods(), new String[0]);
        var problem = Problem.methodNotAllowed(failure.getMethod(), String.join(", ", methods));
        ResponseEntity<?> response = Failures.respond(problem, request);
        return ResponseEntity.status(response.getStatusCode())
                .headers(response.getHeaders())
                .header("Allow", String.join(", ", methods))
                .body(response.getBody());
    }
}

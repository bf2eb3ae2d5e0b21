package io.taffrail.gateway.dashboard.rest;

import io.taffrail.gateway.admin.Failures;
import io.taffrail.gateway.dashboard.Channel.InvalidChannelException;
import io.taffrail.gateway.http.Problem;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Applies the exception handlers of the admin API to the dashboard's controllers. */
@Order(Ordered.HIGHEST_PRECEDENCE)
@RestControllerAdvice(basePackageClasses = DashboardFailures.class)
public final class DashboardFailures extends Failures {

    @ExceptionHandler
    ResponseEntity<?> onChannel(InvalidChannelException failure, HttpServletRequest request) {
        return respond(Problem.badRequest(String.valueOf(failure.getMessage())), request);
    }
}

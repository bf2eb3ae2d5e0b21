package io.taffrail.gateway.app.routes;

import io.swagger.v3.oas.annotations.Hidden;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.fault.Rejection;
import java.lang.reflect.Type;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/**
 * Repeats the check of {@link RouteGuard} after Spring has read a body, which a client can delay.
 */
@Hidden
@ControllerAdvice
public final class BodyGuard extends RequestBodyAdviceAdapter {

    @Override
    public boolean supports(
            MethodParameter parameter,
            Type type,
            Class<? extends HttpMessageConverter<?>> converter) {
        return true;
    }

    @Override
    public Object afterBodyRead(
            Object body,
            HttpInputMessage input,
            MethodParameter parameter,
            Type type,
            Class<? extends HttpMessageConverter<?>> converter) {
        Rejection revoked = HttpCall.callerOfThread().recheck();
        if (revoked != null) {
            throw new ProblemException(Problem.of(revoked));
        }
        return body;
    }
}

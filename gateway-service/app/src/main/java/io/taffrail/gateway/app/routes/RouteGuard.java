package io.taffrail.gateway.app.routes;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.gateway.http.route.Need;
import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/** Checks the permission in the {@link RouteTable} before a Spring controller runs. */
public final class RouteGuard implements HandlerInterceptor {

    @Override
    public boolean preHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler)
            throws IOException {
        if (request.getDispatcherType() == DispatcherType.ERROR) {
            return true;
        }
        CallerAccess caller = HttpCall.caller(request);
        if (caller.now().isUnlimited() && caller.end() == null) {
            return true;
        }
        // For the routes of a controller in this process.
        request.setAttribute(Access.class.getName(), caller.now());
        String pattern =
                String.valueOf(
                        request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        Route route = RouteTable.of(request.getMethod(), pattern);
        Need need = route == null ? null : route.need();
        Rejected objection = objection(need, caller, variables(request));
        if (objection != null) {
            ProxyErrors.answerByPath(request, response, Problem.of(objection));
        }
        return objection == null;
    }

    private static @Nullable Rejected objection(
            @Nullable Need need, CallerAccess caller, Map<?, ?> variables) {
        if (caller.scope() != null && !(need instanceof Need.Nothing)) {
            return new Rejected(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "this browser token is valid only for /topics/"
                            + caller.scope().topic()
                            + "/records, /table, /sse, /ws and /produce");
        }
        return switch (need) {
            case null ->
                    new Rejected(
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                            "only super users can perform this operation");
            case Need.Nothing _ -> null;
            case Need.User _, Need.Listed _, Need.InBody _ -> caller.end();
            case Need.Right right ->
                    caller.objection(
                            right.operation(),
                            right.kind(),
                            right.variable() == null
                                    ? ResourceKind.CLUSTER_NAME
                                    : String.valueOf(variables.get(right.variable())));
        };
    }

    private static Map<?, ?> variables(HttpServletRequest request) {
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE)
                        instanceof Map<?, ?> found
                ? found
                : Map.of();
    }
}

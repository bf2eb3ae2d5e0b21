package io.taffrail.gateway.app.routes;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.gateway.http.route.Route;
import io.taffrail.gateway.http.route.RouteRequirement;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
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
        if (caller.now().isUnlimited() && caller.authenticationError() == null) {
            return true;
        }
        // For the routes of a controller in this process.
        request.setAttribute(Access.class.getName(), caller.now());
        String pattern =
                String.valueOf(
                        request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        Route route = RouteTable.of(request.getMethod(), pattern);
        RouteRequirement need = route == null ? null : route.requirement();
        Rejection rejection = rejection(need, caller, variables(request));
        if (rejection != null) {
            ProxyErrors.respondByPath(request, response, Problem.of(rejection));
        }
        return rejection == null;
    }

    private static @Nullable Rejection rejection(
            @Nullable RouteRequirement need, CallerAccess caller, Map<?, ?> variables) {
        if (caller.scope() != null && !(need instanceof RouteRequirement.Public)) {
            return new Rejection(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    "this browser token is valid only for /topics/"
                            + caller.scope().topic()
                            + "/records, /table, /sse, /ack, /ws and /produce");
        }
        return switch (need) {
            case null ->
                    new Rejection(
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                            "only super users can perform this operation");
            case RouteRequirement.Public _ -> null;
            case RouteRequirement.Authenticated _,
                    RouteRequirement.Filtered _,
                    RouteRequirement.InBody _ ->
                    caller.authenticationError();
            case RouteRequirement.Permission permission ->
                    caller.rejection(
                            permission.operation(),
                            permission.kind(),
                            permission.variable() == null
                                    ? ResourceKind.CLUSTER_NAME
                                    : String.valueOf(variables.get(permission.variable())));
        };
    }

    private static Map<?, ?> variables(HttpServletRequest request) {
        return request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE)
                        instanceof Map<?, ?> found
                ? found
                : Map.of();
    }
}

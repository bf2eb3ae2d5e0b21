package io.taffrail.gateway.admin;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.HashMap;
import java.util.Map;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Resolves the cluster id {@code local} in a path to this cluster's id before a controller runs, so
 * that every response contains the real id.
 */
public final class LocalAlias implements HandlerInterceptor {

    private static final String ALIAS = "local";
    private static final String VARIABLE = "cluster";

    private final Cluster cluster;

    public LocalAlias(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public boolean preHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler) {
        String attribute = HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE;
        if (request.getAttribute(attribute) instanceof Map<?, ?> variables
                && ALIAS.equals(variables.get(VARIABLE))) {
            Map<Object, Object> resolved = new HashMap<>(variables);
            resolved.put(VARIABLE, cluster.image().clusterId());
            request.setAttribute(attribute, resolved);
        }
        return true;
    }
}

package io.taffrail.gateway.rest;

import java.util.Map;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * The paths at which Kubernetes, Prometheus, Strimzi, Redpanda and Karapace expect health and
 * metrics. Each forwards to Spring's endpoint.
 */
public final class EndpointAliases implements WebMvcConfigurer {

    private static final String LIVENESS = "/actuator/health/liveness";
    private static final String READINESS = "/actuator/health/readiness";

    private static final Map<String, String> TARGETS =
            Map.of(
                    "/healthz", LIVENESS,
                    "/healthy", LIVENESS,
                    "/readyz", READINESS,
                    "/ready", READINESS,
                    "/status/ready", READINESS,
                    "/_health", READINESS,
                    "/metrics", "/actuator/prometheus");

    @Override
    public void addViewControllers(ViewControllerRegistry registry) {
        TARGETS.forEach((alias, target) ->
                registry.addViewController(alias).setViewName("forward:" + target));
    }
}

package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.MonitoringPaths;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Forwards each alias of {@link MonitoringPaths} to Spring's endpoint. */
public final class EndpointAliases implements WebMvcConfigurer {

    @Override
    public void addViewControllers(ViewControllerRegistry registry) {
        MonitoringPaths.ALIASES.forEach((alias, target) ->
                registry.addViewController(alias).setViewName("forward:" + target));
    }
}

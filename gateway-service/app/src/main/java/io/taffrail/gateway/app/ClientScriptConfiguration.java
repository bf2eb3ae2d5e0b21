package io.taffrail.gateway.app;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.util.DigestUtils;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.resource.EncodedResourceResolver;

/** Serves the TypeScript client, which the build packages with the dashboard's files. */
@Configuration(proxyBeanMethods = false)
class ClientScriptConfiguration implements WebMvcConfigurer {
    private static final String PATH = "/client.js";

    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        registry.addResourceHandler(PATH)
                .addResourceLocations("classpath:/META-INF/resources/ui/")
                .setCacheControl(CacheControl.noCache())
                // File timestamps in a jar do not identify a release.
                .setUseLastModified(false)
                .setEtagGenerator(ClientScriptConfiguration::digest)
                .resourceChain(false)
                .addResolver(new EncodedResourceResolver());
    }

    private static String digest(Resource script) {
        try {
            return DigestUtils.md5DigestAsHex(script.getContentAsByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Browsers load modules with CORS. The script is public, so every origin may read it. */
    @Bean
    FilterRegistrationBean<Filter> clientScriptForAllOrigins() {
        Filter filter =
                (request, response, chain) -> {
                    ((HttpServletResponse) response)
                            .setHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, "*");
                    chain.doFilter(request, response);
                };
        var registration = new FilterRegistrationBean<>(filter);
        registration.addUrlPatterns(PATH);
        return registration;
    }
}

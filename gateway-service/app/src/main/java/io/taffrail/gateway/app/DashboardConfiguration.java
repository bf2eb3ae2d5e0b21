package io.taffrail.gateway.app;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.resource.EncodedResourceResolver;
import org.springframework.web.servlet.resource.PathResourceResolver;
import org.springframework.web.servlet.resource.ResourceTransformer;
import org.springframework.web.servlet.resource.ResourceTransformerChain;
import org.springframework.web.servlet.resource.TransformedResource;

/**
 * Serves the dashboard below {@code /ui/}, so that its paths do not conflict with the public API:
 * {@code /topics} lists topics for programs, and {@code /ui/topics} shows them to people.
 */
@Configuration(proxyBeanMethods = false)
public class DashboardConfiguration implements WebMvcConfigurer {

    private static final String FILES = "classpath:/META-INF/resources/ui/";
    private static final String PAGE = "index.html";
    private static final String ROOT = "/ui/";

    /** The dashboard's API; an unknown path below it gets 404 and not the page. */
    private static final String API = "v1/";

    /** These file names contain a content hash, so their content never changes. */
    private static final CacheControl IMMUTABLE =
            CacheControl.maxAge(Duration.ofDays(365)).cachePublic().immutable();

    /**
     * Allows only resources from this node, and forbids inline scripts and framing. Inline styles
     * are allowed, because dialogs use one to lock scrolling.
     */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline';"
                    + " img-src 'self' data:; connect-src 'self'; base-uri 'none';"
                    + " form-action 'self'; frame-ancestors 'none'";

    @Override
    public void addViewControllers(ViewControllerRegistry registry) {
        // Relative, so that they work below any path at which a proxy serves this node.
        registry.addRedirectViewController("/", "ui/").setStatusCode(HttpStatus.FOUND);
        registry.addRedirectViewController("/ui", "ui/").setStatusCode(HttpStatus.FOUND);
        registry.addRedirectViewController("/ui/manual", "manual/" + PAGE)
                .setStatusCode(HttpStatus.FOUND);
        registry.addRedirectViewController("/ui/manual/", PAGE).setStatusCode(HttpStatus.FOUND);
    }

    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        registry.addResourceHandler("/ui/assets/**")
                .addResourceLocations(FILES + "assets/")
                .setCacheControl(IMMUTABLE)
                .resourceChain(false)
                // Serves the precompressed variants that the build puts next to the files.
                .addResolver(new EncodedResourceResolver());
        registry.addResourceHandler("/ui/manual/**")
                .addResourceLocations(FILES + "manual/")
                .setCacheControl(CacheControl.noCache())
                .resourceChain(false)
                .addResolver(new EncodedResourceResolver());
        registry.addResourceHandler("/ui/", "/ui/**")
                .addResourceLocations(FILES)
                .setCacheControl(CacheControl.noCache())
                .resourceChain(false)
                .addResolver(new PageFallbackResolver())
                .addTransformer(new RelativeLinkTransformer());
    }

    @Bean("/ui/groups/*")
    NamedPageHandler groupPage() {
        return new NamedPageHandler(FILES, PAGE, new RelativeLinkTransformer());
    }

    @Bean("/ui/schemas/*")
    NamedPageHandler subjectPage() {
        return new NamedPageHandler(FILES, PAGE, new RelativeLinkTransformer());
    }

    @Bean
    FilterRegistrationBean<SecurityHeadersFilter> guardedPage() {
        var registration = new FilterRegistrationBean<>(new SecurityHeadersFilter());
        registration.addUrlPatterns("/ui/*");
        return registration;
    }

    /** Resolves to the file if it exists, and otherwise to the page, which routes on the client. */
    private static final class PageFallbackResolver extends PathResourceResolver {

        @Override
        protected @Nullable Resource getResource(String path, Resource location)
                throws IOException {
            Resource file = path.isEmpty() ? null : super.getResource(path, location);
            if (file != null || path.startsWith(API)) {
                return file;
            }
            return super.getResource(PAGE, location);
        }
    }

    /**
     * Rewrites the page's {@code /ui/} links as relative paths, so that they also work when a proxy
     * serves the dashboard below another path.
     */
    static final class RelativeLinkTransformer implements ResourceTransformer {

        @Override
        public Resource transform(
                HttpServletRequest request, Resource resource, ResourceTransformerChain chain)
                throws IOException {
            if (!PAGE.equals(resource.getFilename())) {
                return resource;
            }
            String page = resource.getContentAsString(StandardCharsets.UTF_8);
            String relative =
                    page.replace("=\"" + ROOT, "=\"" + pathToRoot(request.getRequestURI()));
            return new TransformedResource(resource, relative.getBytes(StandardCharsets.UTF_8));
        }

        /** The relative path from the given path up to {@code /ui/}. */
        static String pathToRoot(String path) {
            long directories = path.substring(ROOT.length()).chars().filter(c -> c == '/').count();
            return directories == 0 ? "./" : "../".repeat((int) directories);
        }
    }

    /** Adds the page's content security policy to all responses below {@code /ui/}. */
    static final class SecurityHeadersFilter extends OncePerRequestFilter {

        @Override
        protected void doFilterInternal(
                HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                throws ServletException, IOException {
            response.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
            response.setHeader("X-Content-Type-Options", "nosniff");
            response.setHeader("Referrer-Policy", "same-origin");
            chain.doFilter(request, response);
        }
    }
}

package io.taffrail.gateway.app;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;
import org.springframework.web.servlet.resource.ResourceTransformer;

/**
 * Serves the dashboard page at URLs that end in a resource name. Spring treats the name as a file
 * name and rejects some, such as those with dots, that are valid for groups and schemas.
 */
final class NamedPageHandler extends ResourceHttpRequestHandler {

    private final String page;

    /**
     * @param directory the location of the page
     */
    NamedPageHandler(String directory, String page, ResourceTransformer transformer) {
        this.page = page;
        setLocationValues(List.of(directory));
        setCacheControl(CacheControl.noCache());
        setResourceTransformers(List.of(transformer));
    }

    @Override
    protected @Nullable Resource getResource(HttpServletRequest request) throws IOException {
        request.setAttribute(HandlerMapping.PATH_WITHIN_HANDLER_MAPPING_ATTRIBUTE, page);
        return super.getResource(request);
    }
}

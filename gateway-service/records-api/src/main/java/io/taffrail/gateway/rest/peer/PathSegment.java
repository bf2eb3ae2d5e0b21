package io.taffrail.gateway.rest.peer;

import java.nio.charset.StandardCharsets;
import org.springframework.web.util.UriUtils;

/** Escapes a name as one path segment. A group name may contain any character. */
public final class PathSegment {

    private PathSegment() {}

    /**
     * Also escapes valid characters that have a special meaning: a semicolon starts a parameter,
     * and one or two dots are a relative path.
     */
    public static String of(String name) {
        return name.equals(".") || name.equals("..")
                ? name.replace(".", "%2E")
                : UriUtils.encode(name, StandardCharsets.UTF_8);
    }
}

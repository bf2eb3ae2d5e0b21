package io.taffrail.gateway.rest.peer;

import java.nio.charset.StandardCharsets;
import org.springframework.web.util.UriUtils;

/** Escapes a name as one part of a path. The name of a group may have any character. */
public final class PathSegment {

    private PathSegment() {}

    /**
     * Also escapes valid characters with a special meaning: a semicolon begins a parameter, and one
     * or two dots mean another folder.
     */
    public static String of(String name) {
        return name.equals(".") || name.equals("..")
                ? name.replace(".", "%2E")
                : UriUtils.encode(name, StandardCharsets.UTF_8);
    }
}

package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.rules.RegistryException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request and the context in which its names are resolved.
 *
 * @param path the path without the context prefix
 */
record RegistryRequest(Registry registry, HttpCall call, String context, List<String> path) {

    private static final String LATEST = "latest";

    /** A path segment; empty beyond the end of the path. */
    String segment(int index) {
        return index < path.size() ? path.get(index) : "";
    }

    int size() {
        return path.size();
    }

    /** The fully qualified subject in the path. */
    Subject subject(int index) {
        return Subject.within(context, segment(index));
    }

    /** The subject in the path, with its alias resolved. */
    Subject subject(int index, RegistryImage image) {
        return Subject.parse(image.resolve(subject(index).text()));
    }

    /** A boolean parameter. Some clients capitalize its value. */
    boolean flag(String name) {
        return PlanRequest.flag(call.request(), name);
    }

    /** Python's client has its own spelling. */
    boolean isDeletedOnly() {
        return flag("deletedOnly") || flag("deleted_only");
    }

    /** The part of a list that {@code offset} and {@code limit} select. */
    <T> List<T> page(Stream<T> all) {
        int limit = call.number("limit", -1, Integer.MIN_VALUE, Integer.MAX_VALUE);
        return all.skip(call.number("offset", 0, 0, Integer.MAX_VALUE))
                .limit(limit < 0 ? Integer.MAX_VALUE : limit)
                .toList();
    }

    /** The subject in the query, or else only the context; null if neither is specified. */
    @Nullable Subject querySubject(RegistryImage image) {
        String named = call.query("subject");
        if (named != null) {
            return Subject.parse(image.resolve(Subject.within(context, named).text()));
        }
        return context.equals(Subject.DEFAULT_CONTEXT) ? null : new Subject(context, "");
    }

    /**
     * @return null for the latest
     */
    @Nullable Integer version(int index) {
        String text = segment(index);
        if (text.equalsIgnoreCase(LATEST) || text.equals("-1")) {
            return null;
        }
        try {
            int version = Integer.parseInt(text);
            if (version > 0) {
                return version;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw RegistryException.invalidVersion(text);
    }

    int id(int index) {
        try {
            return Integer.parseInt(segment(index));
        } catch (NumberFormatException e) {
            throw new ProblemException(
                    Problem.notFound("id " + segment(index) + " is not an integer"));
        }
    }

    boolean isMethod(String method) {
        boolean isHeadForGet = method.equals("GET") && call.method().equals("HEAD");
        return isHeadForGet || call.method().equals(method);
    }
}

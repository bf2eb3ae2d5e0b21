package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.rules.Refusal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request and the context in which its names are meant.
 *
 * @param path without the part that names the context
 */
record Scoped(Registry registry, HttpCall call, String context, List<String> path) {

    private static final String LATEST = "latest";

    /** A part of the path; empty behind its end. */
    String segment(int index) {
        return index < path.size() ? path.get(index) : "";
    }

    int size() {
        return path.size();
    }

    /** The subject that the path names, by its full name. */
    Subject subject(int index) {
        return Subject.within(context, segment(index));
    }

    /** The same, or the one that its settings name in its place. */
    Subject subject(int index, RegistryImage image) {
        return Subject.parse(image.resolve(subject(index).text()));
    }

    /** A boolean parameter. Some clients capitalize its value. */
    boolean flag(String name) {
        return PlanRequest.flag(call.request(), name);
    }

    /** The part of a list that {@code offset} and {@code limit} select. */
    <T> List<T> page(Stream<T> all) {
        int limit = call.number("limit", -1, Integer.MIN_VALUE, Integer.MAX_VALUE);
        return all.skip(call.number("offset", 0, 0, Integer.MAX_VALUE))
                .limit(limit < 0 ? Integer.MAX_VALUE : limit)
                .toList();
    }

    /** A subject of the query, or the context alone; null without either. */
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
            // Said below.
        }
        throw Refusal.invalidVersion(text);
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

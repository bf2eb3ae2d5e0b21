package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a request requires of the present record, by its headers {@code If-Match} and {@code
 * If-None-Match} (RFC 9110). An empty list is a header that is not there.
 */
record Preconditions(List<String> match, List<String> noneMatch) {

    private static final String ANY = "*";
    private static final Pattern TAG = Pattern.compile("\\s*(?:W/)?(\"[^\"]*\")\\s*(?:,|$)");

    static Preconditions of(HttpCall call) {
        return new Preconditions(tags(call, "If-Match"), tags(call, "If-None-Match"));
    }

    private static List<String> tags(HttpCall call, String header) {
        List<String> tags = new ArrayList<>();
        Enumeration<String> values = call.request().getHeaders(header);
        while (values.hasMoreElements()) {
            String value = values.nextElement().strip();
            if (value.equals(ANY)) {
                tags.add(ANY);
                continue;
            }
            Matcher tag = TAG.matcher(value);
            int end = 0;
            while (tag.find(end) && tag.start() == end) {
                tags.add(tag.group(1));
                end = tag.end();
            }
            if (end < value.length() || value.isEmpty()) {
                throw new ProblemException(
                        Problem.badRequest(
                                header
                                        + " "
                                        + value
                                        + " is not understood: send the ETag of an answer with its"
                                        + " quotes, such as \"0-42\", or *"));
            }
        }
        return tags;
    }

    boolean areNone() {
        return match.isEmpty() && noneMatch.isEmpty();
    }

    /**
     * Whether they hold.
     *
     * @param tag of the present record, or null when there is none
     */
    boolean hold(@Nullable String tag) {
        boolean isMatch = match.isEmpty() || isAmong(match, tag);
        return isMatch && !isAmong(noneMatch, tag);
    }

    /** Whether the client has that record already. */
    boolean isKnown(String tag) {
        return isAmong(noneMatch, tag);
    }

    private static boolean isAmong(List<String> tags, @Nullable String tag) {
        return tag != null && (tags.contains(ANY) || tags.contains(tag));
    }
}

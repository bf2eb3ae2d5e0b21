package io.taffrail.gateway.rest.table;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.table.ConditionalWrite;
import io.taffrail.gateway.table.RecordTag;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of the {@code If-Match} and {@code If-None-Match} headers (RFC 9110) on the
 * current record. An empty list means that the header is absent.
 */
record Preconditions(List<String> match, List<String> noneMatch) {

    private static final String ANY = "*";
    private static final String WEAK = "W/";
    private static final Pattern TAG =
            Pattern.compile("[\\s,]*((?:W/)?\"[^\"]*\")\\s*(?:,[\\s,]*|$)");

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
                                "invalid "
                                        + header
                                        + " "
                                        + value
                                        + ": send the ETag of a response with its quotes, or *"));
            }
        }
        return tags;
    }

    boolean areNone() {
        return match.isEmpty() && noneMatch.isEmpty();
    }

    /**
     * Whether a write may replace the current record. The tag of either representation matches it.
     *
     * @param current null if the key has no record
     */
    boolean allowWrite(@Nullable RecordTag current) {
        if (current == null) {
            return match.isEmpty();
        }
        return isMatch(current)
                && !isListedInNoneMatch(current, current.ofRecord())
                && !isListedInNoneMatch(current, current.ofValue());
    }

    /**
     * Whether {@code If-Match} is satisfied. It uses strong comparison, so a weak tag never
     * matches.
     */
    boolean isMatch(RecordTag current) {
        return match.isEmpty()
                || Stream.of(ANY, current.ofRecord(), current.ofValue(), current.withoutTopic())
                        .anyMatch(match::contains);
    }

    /**
     * Whether {@code If-None-Match} matches the representation with that tag, by weak comparison.
     */
    boolean isListedInNoneMatch(RecordTag current, String tag) {
        return noneMatch.contains(ANY)
                || Stream.of(tag, current.withoutTopic())
                        .anyMatch(each ->
                                noneMatch.contains(each) || noneMatch.contains(WEAK + each));
    }

    /**
     * The 412 error for a key.
     *
     * @param tag the current record's tag, or null if there is no record
     */
    ProblemException failure(HttpCall call, String key, @Nullable String tag) {
        String detail = "key " + key + " currently has no record";
        if (tag != null) {
            call.response().setHeader("ETag", tag);
            detail =
                    match.contains(WEAK + tag)
                            ? "If-Match does not accept a weak tag: send " + tag
                            : "the record of key "
                                    + key
                                    + " now has the ETag "
                                    + tag
                                    + ": read it again, and send the new ETag";
        }
        return new ProblemException(
                new Problem(412, 412, "precondition-failed", "Precondition failed", detail, false));
    }

    static Problem problem(ConditionalWrite.Hidden hidden) {
        return new Problem(
                409,
                409,
                "open-transaction",
                "Transaction open",
                "an open transaction hides the records of "
                        + hidden.partition()
                        + " from offset "
                        + hidden.fromOffset()
                        + ", and the key may have a newer record there: retry when the transaction has completed",
                true);
    }
}

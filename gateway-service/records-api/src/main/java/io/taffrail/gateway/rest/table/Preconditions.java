package io.taffrail.gateway.rest.table;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.table.ConditionalWrite;
import io.taffrail.gateway.table.RecordTag;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a request requires of the present record, by its headers {@code If-Match} and {@code
 * If-None-Match} (RFC 9110). An empty list is a header that is not there.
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
     * Whether a write may replace the present record. The tag of either representation names it.
     *
     * @param present null when the key has no record
     */
    boolean allowWrite(@Nullable RecordTag present) {
        if (present == null) {
            return match.isEmpty();
        }
        return isMatch(present)
                && !isKnown(present, present.ofRecord())
                && !isKnown(present, present.ofValue());
    }

    /** Whether {@code If-Match} holds. It compares strongly, so a weak tag matches nothing. */
    boolean isMatch(RecordTag present) {
        return match.isEmpty()
                || Stream.of(ANY, present.ofRecord(), present.ofValue(), present.withoutTopic())
                        .anyMatch(match::contains);
    }

    /** Whether {@code If-None-Match} names the representation with that tag, weakly or not. */
    boolean isKnown(RecordTag present, String tag) {
        return noneMatch.contains(ANY)
                || Stream.of(tag, present.withoutTopic())
                        .anyMatch(each ->
                                noneMatch.contains(each) || noneMatch.contains(WEAK + each));
    }

    /**
     * The 412 for a key.
     *
     * @param tag of the present record, or null when there is none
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

    static Problem problem(Rejected rejected) {
        return rejected.reason() == Rejection.UNSUPPORTED_VERSION
                ? new Problem(
                        501, 501, "not-implemented", "Not implemented", rejected.message(), false)
                : Problem.of(rejected);
    }
}

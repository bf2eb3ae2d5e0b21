package io.taffrail.gateway.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.protocol.records.PackedHeaders;
import io.taffrail.protocol.records.RecordHeader;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A valid W3C trace context, which passes from a request to its records, and from a record to a
 * webhook's request.
 *
 * @param headers {@code traceparent}, and {@code tracestate} if there is one
 */
public record TraceContext(List<RecordHeader> headers) {

    public static final String PARENT = "traceparent";
    public static final String STATE = "tracestate";

    private static final String IDS = "-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}";

    /** Later versions can append fields. */
    private static final Pattern VALID_PARENT =
            Pattern.compile("00" + IDS + "|(?!00|ff)[0-9a-f]{2}" + IDS + "(-[!-+\\--~]{0,200})?");

    private static final Pattern VALID_MEMBER =
            Pattern.compile("[a-z0-9][a-z0-9_*/@-]{0,255}=[ -~&&[^,=]]{1,256}");

    private static final int MEMBERS_MAX = 32;

    /** What the specification requires an intermediary to pass on. */
    private static final int STATE_CHARS_MAX = 512;

    /**
     * Null unless the parent is valid. An invalid state is dropped, as the specification requires.
     */
    public static @Nullable TraceContext of(String parent, String state) {
        if (!VALID_PARENT.matcher(parent).matches()) {
            return null;
        }
        var first = new RecordHeader(PARENT, parent.getBytes(ISO_8859_1));
        String passed = passedState(state);
        return new TraceContext(
                passed.isEmpty()
                        ? List.of(first)
                        : List.of(first, new RecordHeader(STATE, passed.getBytes(ISO_8859_1))));
    }

    /** The first members, as far as they fit. */
    private static String passedState(String state) {
        List<String> members =
                Stream.of(state.split(",", -1))
                        .map(String::strip)
                        .filter(each -> !each.isEmpty())
                        .toList();
        if (members.size() > MEMBERS_MAX
                || !members.stream().allMatch(VALID_MEMBER.asMatchPredicate())) {
            return "";
        }
        String all = String.join(",", members);
        return all.length() <= STATE_CHARS_MAX
                ? all
                : all.substring(0, Math.max(0, all.lastIndexOf(',', STATE_CHARS_MAX)));
    }

    /** A record that has a trace of its own is returned unchanged. */
    public NewRecord addTo(NewRecord record) {
        if (record.headers().isEmpty()) {
            return record.withHeaders(headers);
        }
        for (RecordHeader own : record.headers()) {
            if (own.key().equalsIgnoreCase(PARENT) || own.key().equalsIgnoreCase(STATE)) {
                return record;
            }
        }
        List<RecordHeader> all = new PackedHeaders();
        record.headers().forEach(all::add);
        headers.forEach(all::add);
        return record.withHeaders(all);
    }
}

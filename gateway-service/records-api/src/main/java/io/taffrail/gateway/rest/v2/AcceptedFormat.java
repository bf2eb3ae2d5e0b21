package io.taffrail.gateway.rest.v2;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.rest.read.ProxyFormats;
import java.util.Locale;
import java.util.regex.Pattern;

/** Negotiates the media type of a response with records, which must match the consumer's format. */
final class AcceptedFormat {

    private static final Pattern WITH_FORMAT =
            Pattern.compile("application/vnd\\.kafka\\.([a-z]+)\\.v[12]\\+json");
    private static final String JSON = "application/json";

    private AcceptedFormat() {}

    /**
     * @throws ProblemException 40601 if Accept lists only other formats, or 406 if it lists no
     *     supported media type
     */
    static String mediaType(HttpCall call, DataFormat format) {
        String ours = ProxyFormats.mediaType(format);
        String header = call.header("Accept");
        if (header == null || header.isBlank()) {
            return ours;
        }
        String accept = header.toLowerCase(Locale.ROOT);
        var formats = WITH_FORMAT.matcher(accept);
        boolean namesFormats = false;
        while (formats.find()) {
            namesFormats = true;
            if (formats.group(1).equals(ProxyFormats.nameOf(format))) {
                return ours;
            }
        }
        boolean takesAny =
                accept.contains("*/*")
                        || accept.contains("application/*")
                        || accept.contains("application/vnd.kafka.v2+json")
                        || accept.contains("application/vnd.kafka+json");
        if (takesAny) {
            return ours;
        }
        if (accept.contains(JSON)) {
            return JSON;
        }
        throw new ProblemException(
                new Problem(
                        406,
                        namesFormats ? 40601 : 406,
                        "not-acceptable",
                        "Not acceptable",
                        "Accept is "
                                + header
                                + ", but the consumer was created with format "
                                + ProxyFormats.nameOf(format)
                                + ": accept "
                                + ours,
                        false));
    }
}

package io.taffrail.gateway.webhook;

import io.taffrail.kernel.access.Webhook;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the headers that a webhook or a target adds. No message contains a value. */
public final class OwnHeaders {

    private static final int COUNT_MAX = 20;
    private static final int BYTES_MAX = 8 * 1024;
    private static final Pattern NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]{1,128}");
    private static final Pattern VALUE = Pattern.compile("([!-~]([\\t -~]*[!-~])?)?");

    /** They sign, route or frame the request. */
    private static final Pattern RESERVED =
            Pattern.compile(
                    "webhook-(id|timestamp|signature)|host|content-(length|encoding)|transfer-encoding|connection|keep-alive|upgrade|te|trailer|expect|proxy-.*");

    private OwnHeaders() {}

    /**
     * The headers after a change.
     *
     * @param requested null to keep them
     * @param urlBefore null for a new webhook or target
     * @throws IllegalArgumentException if a header is invalid, or would go to another server
     */
    public static Map<String, String> after(
            Map<String, String> before,
            @Nullable String urlBefore,
            @Nullable Map<String, String> requested,
            String url) {
        if (requested != null) {
            validate(requested);
            return requested;
        }
        if (!before.isEmpty()
                && urlBefore != null
                && !Webhook.origin(urlBefore).equalsIgnoreCase(Webhook.origin(url))) {
            throw new IllegalArgumentException(
                    "the stored headers are not sent to another server: send \"headers\" again with the new URL, or {} for none");
        }
        return before;
    }

    private static void validate(Map<String, String> headers) {
        Set<String> seen = new TreeSet<>();
        int bytes = 0;
        for (var header : headers.entrySet()) {
            String name = header.getKey();
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "\"headers\" has an invalid name: use 1 to 128 letters, digits and '-', without the colon");
            }
            if (RESERVED.matcher(name.toLowerCase(Locale.ROOT)).matches()) {
                throw new IllegalArgumentException(
                        "the header %s is set by the gateway: remove it".formatted(name));
            }
            if (!seen.add(name.toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException(
                        "the header %s appears twice: join its values with a comma"
                                .formatted(name));
            }
            bytes += name.length() + header.getValue().length();
            if (bytes > BYTES_MAX || seen.size() > COUNT_MAX) {
                throw new IllegalArgumentException(
                        "\"headers\" exceeds the limit of %d headers or of %d bytes in total: send fewer or shorter ones"
                                .formatted(COUNT_MAX, BYTES_MAX));
            }
            if (!VALUE.matcher(header.getValue()).matches()) {
                throw new IllegalArgumentException(
                        "the value of the header %s is invalid: use printable ASCII, without line breaks or spaces at its ends"
                                .formatted(name));
            }
        }
    }

    public static List<String> names(Map<String, String> headers) {
        return headers.keySet().stream().sorted().toList();
    }
}

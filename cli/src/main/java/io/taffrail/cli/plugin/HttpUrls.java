package io.taffrail.cli.plugin;

import io.taffrail.cli.command.CommandFailure;
import java.net.URI;
import java.net.URISyntaxException;

/** URLs that may contain a password, which no message repeats. */
final class HttpUrls {

    private HttpUrls() {}

    /**
     * @param subject names the value in an error message
     */
    static URI parse(String text, String subject) {
        try {
            URI url = new URI(text);
            if (url.getHost() == null || !text.matches("(?i)https?://.*")) {
                throw invalid(subject);
            }
            return url;
        } catch (URISyntaxException e) {
            throw invalid(subject);
        }
    }

    private static CommandFailure invalid(String subject) {
        return new CommandFailure(
                subject
                        + " is invalid. Use http[s]://[USER:PASSWORD@]HOST[:PORT], and percent-encode special characters.");
    }

    static String withoutUser(String url) {
        return url.replaceFirst("^(\\w+://)[^/]*@", "$1");
    }

    /** Also omits the query, which authorizes a presigned URL. */
    static String printable(String url) {
        return withoutUser(url).replaceFirst("\\?.*", "");
    }
}

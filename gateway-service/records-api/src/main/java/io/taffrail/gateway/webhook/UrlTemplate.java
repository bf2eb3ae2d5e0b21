package io.taffrail.gateway.webhook;

import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Webhook;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A webhook's URL, whose path and query can name a record. Immutable. */
public final class UrlTemplate {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(id|key|partition|offset)}");
    private static final Pattern UNKNOWN = Pattern.compile("\\{\\w{0,32}}");

    private final String text;
    private final URI sample;
    private final boolean isFixed;

    /** For a stored URL. */
    public UrlTemplate(String text) {
        this.text = text;
        this.isFixed = !PLACEHOLDER.matcher(text).find();
        this.sample = URI.create(PLACEHOLDER.matcher(text).replaceAll("0"));
    }

    /**
     * @throws IllegalArgumentException if no request can be sent to it
     */
    public static UrlTemplate parse(String url) {
        Matcher unknown = UNKNOWN.matcher(PLACEHOLDER.matcher(url).replaceAll(""));
        if (unknown.find()) {
            throw new IllegalArgumentException(
                    "the URL has the unknown placeholder %s: use {id}, {key}, {partition} or {offset}"
                            .formatted(unknown.group()));
        }
        if (Webhook.origin(url).contains("{")) {
            throw new IllegalArgumentException(
                    "the URL has a placeholder in its host or port: use it in the path or the query");
        }
        URI sample = AllowList.parse(PLACEHOLDER.matcher(url).replaceAll("0"));
        return new UrlTemplate(PLACEHOLDER.matcher(url).find() ? url : sample.toString());
    }

    public String text() {
        return text;
    }

    /** A URL of this template, for checks of its origin. */
    public URI sample() {
        return sample;
    }

    /** Null if it needs the record's key, and that cannot name a resource. */
    @Nullable URI of(Message message) {
        if (isFixed) {
            return sample;
        }
        WebhookRecordId record = message.record();
        String key = record == null ? message.id() : Objects.requireNonNullElse(message.key(), "");
        if (text.contains("{key}") && key.matches("\\.{0,2}")) {
            return null;
        }
        String url =
                PLACEHOLDER
                        .matcher(text)
                        .replaceAll(name ->
                                switch (name.group(1)) {
                                    case "key" ->
                                            URLEncoder.encode(key, StandardCharsets.UTF_8)
                                                    .replace("+", "%20")
                                                    .replace("*", "%2A");
                                    case "partition" ->
                                            Integer.toString(
                                                    record == null ? -1 : record.partition());
                                    case "offset" ->
                                            Long.toString(record == null ? -1 : record.offset());
                                    default -> message.id();
                                });
        return URI.create(URI.create(url).toASCIIString());
    }
}

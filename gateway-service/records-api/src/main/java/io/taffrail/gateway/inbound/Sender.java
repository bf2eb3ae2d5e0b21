package io.taffrail.gateway.inbound;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of sender. Each is a row of the settings with which a user describes a custom HMAC.
 * Their sources are each sender's documentation, and Standard Webhooks 1.0.
 */
public enum Sender {
    STANDARD(
            true,
            76,
            """
            signature_header=webhook-signature
            signature_prefix=v1,
            signature_encoding=base64
            secret_encoding=base64
            signed_content={id}.{timestamp}.{body}
            timestamp_header=webhook-timestamp
            id_from=header:webhook-id
            type_from=/type
            """),
    SVIX(
            true,
            28,
            """
            signature_header=svix-signature
            signature_prefix=v1,
            signature_encoding=base64
            secret_encoding=base64
            signed_content={id}.{timestamp}.{body}
            timestamp_header=svix-timestamp
            id_from=header:svix-id
            type_from=/type
            """),
    GITHUB(
            false,
            72,
            """
            signature_header=x-hub-signature-256
            signature_prefix=sha256=
            id_from=header:x-github-delivery
            type_from=header:x-github-event
            """),
    STRIPE(
            true,
            72,
            """
            signature_header=stripe-signature
            signature_prefix=v1=
            signed_content={timestamp}.{body}
            timestamp_header=stripe-signature
            timestamp_prefix=t=
            id_from=/id
            type_from=/type
            """),
    SHOPIFY(
            true,
            4,
            """
            signature_header=x-shopify-hmac-sha256
            signature_encoding=base64
            id_from=header:x-shopify-webhook-id
            type_from=header:x-shopify-topic
            keep_headers=x-shopify-shop-domain,x-shopify-event-id,x-shopify-triggered-at
            """),
    SLACK(
            true,
            1,
            """
            signature_header=x-slack-signature
            signature_prefix=v0=
            signed_content=v0:{timestamp}:{body}
            timestamp_header=x-slack-request-timestamp
            id_from=/event_id
            type_from=/event/type
            """),

    /** The user supplies the row. */
    HMAC(false, 0, ""),

    /** It does not sign, so the URL has the secret. */
    URL(false, 0, "");

    private final boolean issuesSecret;
    private final int retryHours;
    private final String row;

    Sender(boolean issuesSecret, int retryHours, String row) {
        this.issuesSecret = issuesSecret;
        this.retryHours = retryHours;
        this.row = row;
    }

    /**
     * @throws IllegalArgumentException if there is no such sender
     */
    static Sender parse(@Nullable String label) {
        for (Sender each : values()) {
            if (each.label().equalsIgnoreCase(label)) {
                return each;
            }
        }
        throw new IllegalArgumentException(
                "sender is %s: use one of %s"
                        .formatted(
                                label == null ? "missing" : "'" + label + "'",
                                Stream.of(values())
                                        .map(Sender::label)
                                        .collect(Collectors.joining(", "))));
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the user copies the secret from the sender, rather than to it. */
    public boolean issuesSecret() {
        return issuesSecret;
    }

    /** How long after an event the sender can repeat it; 0 if that is unknown. */
    public long retryPeriodMs() {
        return TimeUnit.HOURS.toMillis(retryHours);
    }

    Map<String, String> settings() {
        return row.lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }
}

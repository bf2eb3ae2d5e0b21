package io.taffrail.gateway.inbound;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of sender. Each is a row of the settings with which a user describes a custom HMAC, and
 * of those in {@link InboundConfig#OF_ROWS}. Their sources are each sender's documentation, and
 * Standard Webhooks 1.0.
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

    /** With a signing token instead, it is a sender of Standard Webhooks. */
    GITLAB(
            false,
            168,
            """
            token_header=x-gitlab-token
            id_from=header:idempotency-key
            type_from=header:x-gitlab-event
            """),
    TWILIO(
            true,
            4,
            """
            signature_header=x-twilio-signature
            signature_algorithm=sha1-or-sha256
            signature_encoding=base64
            signed_content={url}{form}
            id_from=header:i-twilio-idempotency-token
            """),
    SENDGRID(
            true,
            24,
            """
            signature_header=x-twilio-email-event-webhook-signature
            signature_algorithm=ecdsa
            signature_encoding=base64
            secret_encoding=base64
            signed_content={timestamp}{body}
            timestamp_header=x-twilio-email-event-webhook-timestamp
            timestamp_age=retries
            events_from=
            id_from=/sg_event_id
            type_from=/event
            """),
    MAILGUN(
            true,
            8,
            """
            signature_from=/signature/signature
            signed_content={/signature/timestamp}{/signature/token}
            timestamp_from=/signature/timestamp
            timestamp_age=retries
            id_from=/event-data/id
            type_from=/event-data/event
            """),
    PADDLE(
            true,
            72,
            """
            signature_header=paddle-signature
            signature_prefix=h1=
            signed_content={timestamp}:{body}
            timestamp_header=paddle-signature
            timestamp_prefix=ts=
            id_from=/event_id
            type_from=/event_type
            """),
    LINEAR(
            true,
            8,
            """
            signature_header=linear-signature
            timestamp_from=/webhookTimestamp
            timestamp_age=retries
            id_from=header:linear-delivery
            type_from=header:linear-event
            """),
    SENTRY(
            true,
            1,
            """
            signature_header=sentry-hook-signature
            id_from=header:request-id
            type_from=header:sentry-hook-resource
            """),
    /** Its event ids are not unique. */
    HUBSPOT(
            true,
            72,
            """
            signature_header=x-hubspot-signature-v3
            signature_encoding=base64
            signed_content=POST{url}{body}{timestamp}
            timestamp_header=x-hubspot-request-timestamp
            events_from=
            id_from=/eventId
            same_content_except=/attemptNumber
            type_from=/subscriptionType
            """),
    META(
            true,
            168,
            """
            signature_header=x-hub-signature-256
            signature_prefix=sha256=
            same_content_except=
            type_from=/object
            """),
    ZOOM(
            true,
            2,
            """
            signature_header=x-zm-signature
            signature_prefix=v0=
            signed_content=v0:{timestamp}:{body}
            timestamp_header=x-zm-request-timestamp
            timestamp_age=retries
            same_content_except=
            type_from=/event
            """),
    DISCORD(
            true,
            1,
            """
            signature_header=x-signature-ed25519
            signature_algorithm=ed25519
            secret_encoding=hex
            signed_content={timestamp}{body}
            timestamp_header=x-signature-timestamp
            timestamp_age=retries
            same_content_except=
            type_from=/event/type
            """),
    /** Two changes of a resource can have equal notifications, so none counts as a retry. */
    MICROSOFT_GRAPH(
            false,
            0,
            """
            events_from=/value
            type_from=/changeType
            """),
    /** Publishers choose the ids. */
    EVENT_GRID(
            false,
            24,
            """
            events_from=
            id_from=/id
            same_content_except=
            type_from=/eventType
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
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the user copies the secret from the sender, rather than to it. */
    public boolean issuesSecret() {
        return issuesSecret;
    }

    /** How long after an event the sender can repeat it; 0 if that is unknown. */
    public long retryPeriodMs() {
        return TimeUnit.HOURS.toMillis(retryHours);
    }

    /** Whether it repeats a failed delivery by itself, as far as that is known. */
    public boolean retries() {
        return this != GITHUB && this != GITLAB && this != TWILIO && this != SENTRY;
    }

    Map<String, String> settings() {
        return row.lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** The query as the sender signs it. HubSpot decodes twelve characters first. */
    public String signedQuery(String query) {
        return this == HUBSPOT
                ? Pattern.compile("(?i)%(2[14789ACF]|3[ABF]|40)")
                        .matcher(query)
                        .replaceAll(each ->
                                Matcher.quoteReplacement(
                                        Character.toString(Integer.parseInt(each.group(1), 16))))
                : query;
    }
}

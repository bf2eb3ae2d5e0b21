package io.taffrail.gateway.rest.inbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.inbound.InboundConfig;
import io.taffrail.gateway.inbound.Signature;
import io.taffrail.gateway.inbound.Unverified;
import io.taffrail.gateway.tomcat.QueryTokenValve;
import io.taffrail.kernel.access.Webhook;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether one request is from the endpoint's sender, and reads its body. */
final class Verification {

    /** Above GitHub's limit, so that an event which is too large can still be reported as lost. */
    private static final int STREAMED_BYTES_MAX = 32 << 20;

    private final HttpCall call;
    private final InboundServices services;
    private final InboundIndex index;
    private InboundIndex.Entry entry;
    private Signature.@Nullable Claim claim;
    private boolean isAuthentic;

    /**
     * @param secret the one that the sender has used
     */
    record Verified(byte[] body, String secret) {}

    Verification(
            HttpCall call, InboundServices services, InboundIndex index, InboundIndex.Entry entry) {
        this.call = call;
        this.services = services;
        this.index = index;
        this.entry = entry;
    }

    /** As of the end of the body. */
    InboundIndex.Entry entry() {
        return entry;
    }

    /** It can be known even if the body is rejected. */
    boolean isAuthentic() {
        return isAuthentic;
    }

    /** Checks everything that does not need the body. */
    void checkHeaders() throws Unverified {
        if (entry.config().signature() instanceof Signature signature) {
            claim = signature.claim(call::header, services.clock().nowMs());
            var _ = secrets();
        } else {
            var _ = token();
            isAuthentic = true;
        }
    }

    /**
     * @param unannouncedMax the limit without a Content-Length, all of which is reserved
     */
    Verified read(StrangerLimits.Admission admission, int unannouncedMax)
            throws Unverified, IOException, InterruptedException {
        long announced = call.request().getContentLengthLong();
        int bytesMax = services.pipeline().bodies().bytesMax();
        if (announced > bytesMax
                && announced <= STREAMED_BYTES_MAX
                && claim instanceof Signature.Claim claimed
                && entry.config().signature() instanceof Signature signature
                && signature.isStreamable()) {
            InputStream body = admission.stream(call.request());
            try {
                signature.verify(claimed, body, urls(signature), secrets());
            } finally {
                admission.endReading();
            }
            isAuthentic = true;
        }
        byte[] body = admission.read(call.request(), announced < 0 ? unannouncedMax : bytesMax);
        // A secret may have been revoked while the body arrived.
        isAuthentic = false;
        if (!(index.find(entry.endpoint().path()) instanceof InboundIndex.Entry current)) {
            throw InboundDelivery.unknownUrl();
        }
        entry = current;
        String secret =
                claim instanceof Signature.Claim claimed
                                && entry.config().signature() instanceof Signature signature
                        ? signature
                                .verify(
                                        claimed,
                                        body,
                                        urls(signature),
                                        secrets(),
                                        services.clock().nowMs())
                                .text()
                        : token();
        isAuthentic = true;
        return new Verified(
                entry.config().signature() instanceof Signature used ? used.removeFrom(body) : body,
                secret);
    }

    private List<Webhook.Secret> secrets() throws Unverified {
        List<Webhook.Secret> secrets = services.activeSecrets(entry.endpoint());
        entry.health().follow(secrets, services.clock().nowMs());
        if (secrets.isEmpty()) {
            throw new Unverified(
                    "the endpoint has no secret yet: set the one that the sender has issued");
        }
        return secrets;
    }

    private String token() throws Unverified {
        String header = entry.config().tokenHeader();
        String token = header == null ? QueryTokenValve.token(call.request()) : call.header(header);
        if (token == null) {
            throw new Unverified(
                    header == null
                            ? "the URL has no access_token: give the sender the whole URL, with its query"
                            : "the request has no %s header: give the sender the secret"
                                    .formatted(header));
        }
        if (secrets().stream()
                .noneMatch(each ->
                        MessageDigest.isEqual(
                                token.getBytes(UTF_8), each.text().getBytes(UTF_8)))) {
            throw Unverified.wrongSecret(
                    header == null
                            ? "the access_token of the URL is wrong or was revoked: give the sender the current URL"
                            : "the %s header is wrong or was revoked: give the sender the current secret"
                                    .formatted(header));
        }
        return token;
    }

    /** The host need not be trusted, because the signed path belongs to this endpoint alone. */
    private List<String> urls(Signature signature) {
        if (!signature.signsUrl()) {
            return List.of("");
        }
        String path = entry.endpoint().path();
        String query =
                call.request().getQueryString() instanceof String sent
                        ? entry.config().sender().signedQuery(sent)
                        : null;
        String host =
                Objects.requireNonNullElse(
                                call.header("X-Forwarded-Host"),
                                String.valueOf(call.header("Host")))
                        .replaceFirst("[^\\w.:\\[\\]-].*", "");
        Stream<String> bases =
                entry.config().settings().get(InboundConfig.PUBLIC_URL) instanceof String given
                        ? Stream.of(given.replace(path, "").replaceFirst("/$", ""))
                        : Stream.of("https://" + host, "http://" + host);
        // Twilio signs some URLs with their port, and some without.
        return bases.flatMap(base ->
                        Stream.of(
                                base,
                                base.replaceFirst("^https://[^/:]+(?=/|$)", "$0:443"),
                                base.replaceFirst(":\\d+(?=/|$)", "")))
                .distinct()
                .map(base -> base + path + (query == null ? "" : "?" + query))
                .toList();
    }
}

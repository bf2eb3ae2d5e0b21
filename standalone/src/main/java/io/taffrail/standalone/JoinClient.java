package io.taffrail.standalone;

import io.taffrail.certificate.NodeCertificate;
import io.taffrail.kernel.metadata.RulesLevels;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The HTTP requests of {@code --join}. Every failure is an {@link IllegalArgumentException} with
 * its remedy.
 */
final class JoinClient {

    private static final String CLUSTER = "/v3/clusters/local";
    private static final String INVITE =
            "run `taffrail cluster invite` as a super user, and pass the result with --invitation";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    /** An API key, and the fingerprint of the gateway's certificate if it has one. */
    private record Invitation(String keyId, String fingerprint, String key) {}

    private final String url;
    private final @Nullable Invitation invitation;

    JoinClient(String address, @Nullable String invitationText) {
        String[] parts = invitationText == null ? null : invitationText.split(":", 3);
        if (parts != null && (parts.length != 3 || !String.join("", parts).matches("[!-~]+"))) {
            throw new IllegalArgumentException("the invitation is incomplete: " + INVITE);
        }
        this.invitation = parts == null ? null : new Invitation(parts[0], parts[1], parts[2]);
        boolean isPinned = invitation != null && !invitation.fingerprint.isEmpty();
        Matcher given =
                Pattern.compile("(https?://)?([\\w.-]+|\\[[0-9a-fA-F:]+])(:\\d{1,5})?/?")
                        .matcher(address);
        if (!given.matches()) {
            throw new IllegalArgumentException(
                    "--join "
                            + address
                            + " is not an address: use the HTTP address of a running node, as HOST:PORT");
        }
        this.url =
                (isPinned ? "https://" : Objects.requireNonNullElse(given.group(1), "http://"))
                        + given.group(2)
                        + Objects.requireNonNullElse(
                                given.group(3), given.group(1) == null ? ":8080" : "");
    }

    String url() {
        return url;
    }

    String clusterId() {
        return send("GET", CLUSTER, "").path("cluster_id").asString("");
    }

    JsonNode join(
            String host,
            int quorumPort,
            int kafkaPort,
            Map<String, String> settings,
            boolean validateOnly) {
        // Earlier gateways reject an unknown field, but ignore an unknown setting.
        Map<String, String> declared = new TreeMap<>(settings);
        declared.put(RulesLevels.FEATURE, Short.toString(RulesLevels.SUPPORTED.max()));
        return send(
                "POST",
                CLUSTER + "/members",
                JsonMapper.shared()
                        .writeValueAsString(
                                Map.of(
                                        "host",
                                        host,
                                        "port",
                                        quorumPort,
                                        "kafka_port",
                                        kafkaPort,
                                        "settings",
                                        declared,
                                        "validate_only",
                                        validateOnly)));
    }

    void revokeInvitation() {
        if (invitation != null) {
            send("DELETE", CLUSTER + "/api-keys/" + invitation.keyId, "");
        }
    }

    private JsonNode send(String method, String path, String body) {
        var request =
                HttpRequest.newBuilder(URI.create(url + path))
                        .timeout(TIMEOUT)
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body));
        if (invitation != null) {
            request.header("Authorization", "Bearer " + invitation.key);
        }
        try (HttpClient client = client()) {
            HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
            if (response.statusCode() == 401 || response.body().contains("requires TLS")) {
                throw failure(
                        invitation == null
                                ? "the cluster is secured: " + INVITE
                                : "the invitation is invalid, used or expired: " + INVITE);
            }
            JsonNode json = JsonMapper.shared().readTree(response.body());
            if (response.statusCode() >= 300) {
                throw failure(
                        response.statusCode() == 404
                                ? "it is not a Taffrail node of this version: check the address, or upgrade that node"
                                : json.path("detail")
                                        .asString(
                                                json.path("message")
                                                        .asString(
                                                                "status "
                                                                        + response.statusCode())));
            }
            return json;
        } catch (SSLException e) {
            throw failure(
                    invitation == null
                            ? "its certificate is not trusted: " + INVITE
                            : "it does not have the certificate of the node that created the invitation: use that node's HTTPS address");
        } catch (IOException | JacksonException | GeneralSecurityException e) {
            throw failure(
                    "no Taffrail gateway responds there ("
                            + e.getClass().getSimpleName()
                            + "): use the HTTP port of a running node, not its Kafka port");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted");
        }
    }

    private IllegalArgumentException failure(String why) {
        return new IllegalArgumentException("cannot join " + url + ": " + why);
    }

    private HttpClient client() throws GeneralSecurityException {
        HttpClient.Builder client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT_TIMEOUT);
        if (invitation != null && !invitation.fingerprint.isEmpty()) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new Pinned(invitation.fingerprint)}, null);
            client.sslContext(context);
        }
        return client.build();
    }

    /**
     * A new node does not have the cluster's CA yet, so it trusts exactly one certificate, under
     * any name.
     */
    private static final class Pinned extends X509ExtendedTrustManager {

        private final String fingerprint;

        Pinned(String fingerprint) {
            this.fingerprint = fingerprint;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            if (!NodeCertificate.fingerprint(chain[0]).equals(fingerprint)) {
                throw new CertificateException("the certificate does not match the invitation");
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkServerTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            throw new CertificateException("only servers are trusted");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

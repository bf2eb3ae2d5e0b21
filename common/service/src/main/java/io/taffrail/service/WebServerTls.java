package io.taffrail.service;

import io.taffrail.protocol.security.ServedCertificates;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.Objects;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.core.Ordered;

/**
 * The HTTP server's certificates. Those that {@code server.ssl} names are put into a Spring SSL
 * bundle, which {@link HttpsCertificates} reloads.
 */
public final class WebServerTls
        implements WebServerFactoryCustomizer<TomcatServletWebServerFactory>, Ordered {

    private static final Logger LOG = LoggerFactory.getLogger(WebServerTls.class);

    /** Defined in {@code http-tls.properties}. */
    private static final String BUNDLE = "taffrail-http";

    /** The bundle for {@code server.ssl.key-store}. */
    static final String STORE_BUNDLE = "taffrail-http-store";

    private static final String LISTENER = "HTTPS";

    private final ServerProperties server;
    private final SslBundles bundles;

    WebServerTls(ServerProperties server, SslBundles bundles) {
        this.server = server;
        this.bundles = bundles;
    }

    /** Runs after Spring has applied its own settings. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void customize(TomcatServletWebServerFactory factory) {
        Ssl ssl = factory.getSsl();
        if (ssl != null && bundle(ssl) != null) {
            if (!STORE_BUNDLE.equals(bundle(ssl))) {
                reportIgnored(ssl);
            }
            ssl.setBundle(bundle(ssl));
        }
    }

    /** Adds the server's certificate to those of the process. */
    void register(ServedCertificates served) {
        String bundle = bundle(server.getSsl());
        if (bundle != null) {
            served.add(LISTENER, () -> CheckedBundles.presented(bundles.getBundle(bundle)));
        }
    }

    /** Spring Boot silently ignores these settings when a bundle is in use. */
    private static void reportIgnored(Ssl ssl) {
        var ignored = new LinkedHashMap<String, @Nullable Object>();
        ignored.put("key-store", ssl.getKeyStore());
        ignored.put("trust-store", ssl.getTrustStore());
        boolean hasOwnBundle = ssl.getBundle() != null;
        if (hasOwnBundle) {
            ignored.put("enabled-protocols", ssl.getEnabledProtocols());
            ignored.put("ciphers", ssl.getCiphers());
        }
        String remedy =
                hasOwnBundle
                        ? "server.ssl.bundle is set: configure it in the bundle"
                        : "server.ssl.certificate is set: use PEM files, or server.ssl.bundle";
        ignored.forEach((name, value) -> {
            if (value != null) {
                LOG.warn("server.ssl.{} has no effect, because {}", name, remedy);
            }
        });
    }

    /** The name of the server's bundle; null without TLS. */
    static @Nullable String bundle(@Nullable Ssl ssl) {
        if (ssl == null || !ssl.isEnabled()) {
            return null;
        }
        return Objects.requireNonNullElse(
                ssl.getBundle(), ssl.getCertificate() != null ? BUNDLE : STORE_BUNDLE);
    }

    /**
     * For connections to other gateways, which have the same certificate or issuer; null without
     * TLS.
     */
    public @Nullable SSLContext ofClient() {
        Ssl ssl = server.getSsl();
        String bundle = bundle(ssl);
        if (ssl == null || bundle == null) {
            return null;
        }
        SslBundle own = bundles.getBundle(bundle);
        var trust = new PeerTrust(own);
        var keys = new PeerKeys(own, ssl.getClientAuth() == Ssl.ClientAuth.NEED);
        bundles.addBundleUpdateHandler(bundle, trust::update);
        bundles.addBundleUpdateHandler(bundle, keys::update);
        try {
            SSLContext context = SSLContext.getInstance(own.getProtocol());
            context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "SSL bundle " + bundle + " cannot be used: " + e.getMessage(), e);
        }
    }
}

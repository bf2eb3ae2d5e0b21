package io.taffrail.protocol.security;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.taffrail.certificate.FailureCauses;
import io.taffrail.kernel.config.ListenerConfigs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates of one listener, or of outgoing connections, reloaded when their files change.
 * Established connections keep their old certificates. Thread-safe.
 */
final class TlsKeys {

    private static final Logger LOG = LoggerFactory.getLogger(TlsKeys.class);

    private static final String UNTRUSTED =
            "the certificate is not from a CA in the trust store, so other nodes would reject it: add its"
                    + " intermediate certificates to the key store, or its CA to ssl.truststore.location";

    private final String owner;
    private final Map<String, String> settings;
    private final boolean isServer;
    private final boolean isForNodes;
    private final Consumer<Stores> requirement;
    private final CertificateFiles watched;
    private volatile Opened opened;

    /**
     * The most recently loaded context and stores.
     *
     * @param isTrusted false if a node with the same trust store would reject the certificate
     */
    private record Opened(SslContext context, Stores stores, boolean isTrusted) {}

    /**
     * The key stores, for a library that sets up TLS itself.
     *
     * @param own null if there is no key store
     * @param trusted null for the JVM's default trust store
     * @param isServerOnly whether nodes would reject the certificate from a client
     */
    record Stores(
            @Nullable KeyStore own,
            char @Nullable [] password,
            @Nullable KeyStore trusted,
            boolean isServerOnly) {}

    /**
     * @param owner the name of their user, for messages
     * @param settings Kafka's settings that begin with {@code ssl.}
     * @param isForNodes whether other nodes verify the certificate
     * @param requirement throws IllegalArgumentException to reject the files, also at a reload
     * @throws IllegalArgumentException if the files cannot be used
     */
    private TlsKeys(
            String owner,
            Map<String, String> settings,
            boolean isServer,
            boolean isForNodes,
            Consumer<Stores> requirement) {
        this.isForNodes = isForNodes;
        this.requirement = requirement;
        this.owner = owner;
        this.settings = settings;
        this.isServer = isServer;
        this.watched =
                new CertificateFiles(
                        owner,
                        Stream.of(
                                        SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG,
                                        SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                                .map(settings::get)
                                .filter(Objects::nonNull)
                                .map(Path::of)
                                .toList());
        try {
            this.opened = open();
        } catch (RuntimeException | GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException(
                    "%s cannot use its certificates: %s".formatted(owner, FailureCauses.reason(e)));
        }
    }

    static TlsKeys ofListener(String name, Map<String, String> settings, boolean isForNodes) {
        var keys = new TlsKeys("listener " + name, settings, true, isForNodes, _ -> {});
        if (keys.stores().own() == null) {
            throw new IllegalArgumentException(
                    ("listener %s requires TLS but has no certificate: set ssl.keystore.location, or create one"
                                    + " with `taffrail secure`")
                            .formatted(name));
        }
        LOG.info("listener {} uses the certificate of {}", name, keys.subject());
        if (!keys.opened.isTrusted()) {
            // Not an error, because the trust stores of other nodes may differ from this one.
            LOG.warn("listener {}: {}", name, UNTRUSTED);
        }
        return keys;
    }

    /**
     * @param settings those of the node's own listener, whose certificate is also its client
     *     certificate
     */
    static TlsKeys ofClient(Map<String, String> settings) {
        boolean requiresCertificate =
                "required".equals(settings.get(ListenerConfigs.SSL_CLIENT_AUTH));
        return new TlsKeys(
                "the connection to other nodes",
                settings,
                false,
                true,
                stores -> {
                    if (requiresCertificate && stores.isServerOnly()) {
                        throw new IllegalArgumentException(
                                "the listener for nodes has ssl.client.auth=required, but the certificate lacks the"
                                        + " extended key usage clientAuth: request one with it, or use SASL_SSL between nodes");
                    }
                });
    }

    /**
     * @param requirement throws IllegalArgumentException to reject the files, also at a reload
     */
    static TlsKeys ofQuorum(Map<String, String> settings, Consumer<Stores> requirement) {
        return new TlsKeys("the controller quorum", settings, false, true, requirement);
    }

    /**
     * Creates the handler for one accepted connection.
     *
     * @param work runs the key exchange, which takes milliseconds
     */
    SslHandler ofServer(Executor work) {
        return opened.context().newHandler(ByteBufAllocator.DEFAULT, work);
    }

    /** Creates the handler for one outgoing connection. */
    SslHandler ofClient(String host, int port, Executor work) {
        return opened.context().newHandler(ByteBufAllocator.DEFAULT, host, port, work);
    }

    Stores stores() {
        return opened.stores();
    }

    /** The subject and expiry date of the current certificate. */
    String subject() {
        KeyStore own = stores().own();
        return own == null ? "none" : Certificates.describe(own);
    }

    /** Reloads the files if they have changed and are usable. It blocks. */
    void refresh() {
        watched.refresh(() -> {
            Opened next = open();
            if (opened.isTrusted() && !next.isTrusted()) {
                throw new IllegalArgumentException(UNTRUSTED);
            }
            opened = next;

            LOG.info(
                    "{} reloaded its certificates and now uses the certificate of {}",
                    owner,
                    subject());
        });
    }

    private Opened open() throws GeneralSecurityException, IOException {
        Map<String, Object> typed = typed(settings);
        char[] password = keyPassword(typed);
        KeyStore pem = takePemKeyStore(typed, password);
        DefaultSslEngineFactory files = configured(typed);
        KeyStore own = pem == null ? files.keystore() : pem;
        if (own != null) {
            Certificates.check(own, password, isServer);
        }
        boolean isTrusted = true;
        boolean isServerOnly = own != null && Certificates.lacksClientAuth(own);
        if (isForNodes && own != null && files.truststore() != null) {
            X509TrustManager trust = Certificates.trust(files.truststore());
            isTrusted =
                    Certificates.isTrusted(own, trust, true)
                            || Certificates.isTrusted(own, trust, false);
            isServerOnly = Certificates.isServerOnly(own, trust);
        } else if (!isServer && own != null) {
            // Trust the node's own chain: all nodes share a CA, and the JVM trusts only public CAs.
            typed.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, DefaultSslEngineFactory.PEM_TYPE);
            typed.put(
                    SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG,
                    new Password(Certificates.asPem(own)));
            files = configured(typed);
        }
        var stores = new Stores(own, password, files.truststore(), isServerOnly);
        requirement.accept(stores);
        return new Opened(
                isServer && own != null
                        ? TlsContexts.ofServer(typed, stores, own)
                        : TlsContexts.ofClient(typed, stores),
                stores,
                isTrusted);
    }

    /** Loads a key store in PEM format, and removes its settings. Null for any other format. */
    private static @Nullable KeyStore takePemKeyStore(
            Map<String, Object> typed, char @Nullable [] password)
            throws GeneralSecurityException, IOException {
        if (!DefaultSslEngineFactory.PEM_TYPE.equals(
                typed.get(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG))) {
            return null;
        }
        Object location = typed.get(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG);
        Object key = typed.get(SslConfigs.SSL_KEYSTORE_KEY_CONFIG);
        Object chain = typed.get(SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG);
        KeyStore store;
        if (location == null
                && key instanceof Password keyText
                && chain instanceof Password chainText) {
            store = Pem.keyStore(keyText.value(), chainText.value(), password);
        } else if (location instanceof String file && key == null) {
            try {
                String text = Files.readString(Path.of(file), StandardCharsets.ISO_8859_1);
                store = Pem.keyStore(text, text, password);
            } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
                throw new IllegalArgumentException(file, e);
            }
        } else {
            // Kafka's loader reports which settings are missing or in conflict.
            return null;
        }
        typed.keySet().removeIf(name -> name.startsWith("ssl.keystore."));
        typed.put(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, SslConfigs.DEFAULT_SSL_KEYSTORE_TYPE);
        return store;
    }

    private static DefaultSslEngineFactory configured(Map<String, Object> typed) {
        var factory = new DefaultSslEngineFactory();
        factory.configure(new HashMap<>(typed));
        return factory;
    }

    private static Map<String, Object> typed(Map<String, String> settings) {
        var definitions = new ConfigDef();
        SslConfigs.addClientSslSupport(definitions);
        Map<String, Object> typed = new HashMap<>(definitions.parse(settings));
        typed.put(
                ListenerConfigs.SSL_CLIENT_AUTH,
                settings.getOrDefault(ListenerConfigs.SSL_CLIENT_AUTH, "none"));
        return typed;
    }

    private static char @Nullable [] keyPassword(Map<String, Object> typed) {
        return Stream.of(
                        SslConfigs.SSL_KEY_PASSWORD_CONFIG, SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG)
                .map(name -> (Password) typed.get(name))
                .filter(Objects::nonNull)
                .findFirst()
                .map(password -> password.value().toCharArray())
                .orElse(null);
    }
}

package io.taffrail.protocol.security;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.taffrail.kernel.config.ListenerConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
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

    private final String owner;
    private final Map<String, String> settings;
    private final boolean isServer;
    private volatile Opened opened;

    /** Only {@link #refresh} reads and writes it. */
    private List<Stamp> loadedStamps;

    /** The most recently loaded context and stores. */
    private record Opened(SslContext context, Stores stores) {}

    /**
     * The key stores, for a library that sets up TLS itself.
     *
     * @param own null if there is no key store
     * @param trusted null for the JVM's default trust store
     */
    record Stores(@Nullable KeyStore own, char @Nullable [] password, @Nullable KeyStore trusted) {}

    /** The attributes that change when a file is replaced; empty for a missing file. */
    private record Stamp(@Nullable FileTime modified, long bytes, @Nullable Object key) {}

    /**
     * @param owner the name of their user, for messages
     * @param settings Kafka's settings that begin with {@code ssl.}
     * @throws IllegalArgumentException if the files cannot be used
     */
    private TlsKeys(String owner, Map<String, String> settings, boolean isServer) {
        this.owner = owner;
        this.settings = settings;
        this.isServer = isServer;
        this.loadedStamps = stamps();
        try {
            this.opened = open();
        } catch (RuntimeException | GeneralSecurityException | SSLException e) {
            throw new IllegalArgumentException(
                    "%s cannot use its certificates: %s".formatted(owner, reason(e)));
        }
    }

    static TlsKeys ofListener(String name, Map<String, String> settings) {
        var keys = new TlsKeys("listener " + name, settings, true);
        if (keys.stores().own() == null) {
            throw new IllegalArgumentException(
                    ("listener %s requires TLS but has no certificate: set ssl.keystore.location, or create one"
                                    + " with `taffrail secure`")
                            .formatted(name));
        }
        LOG.info("listener {} uses the certificate of {}", name, keys.subject());
        return keys;
    }

    /**
     * @param settings those of the node's own listener, whose certificate is also its client
     *     certificate
     */
    static TlsKeys ofClient(Map<String, String> settings) {
        return new TlsKeys("the connection to other nodes", settings, false);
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

    /**
     * Reloads the files if they have changed and are usable. It blocks, so do not call it on an
     * event loop.
     */
    synchronized void refresh() {
        List<Stamp> now = stamps();
        if (now.equals(loadedStamps)) {
            return;
        }
        loadedStamps = now;
        try {
            opened = open();
            LOG.info(
                    "{} reloaded its certificates and now uses the certificate of {}",
                    owner,
                    subject());
        } catch (RuntimeException | GeneralSecurityException | SSLException e) {
            LOG.error(
                    "{} keeps its current certificates, because the changed files cannot be used: {}",
                    owner,
                    reason(e));
        }
    }

    private Opened open() throws GeneralSecurityException, SSLException {
        Map<String, Object> typed = typed(settings);
        char[] password = keyPassword(typed);
        DefaultSslEngineFactory files = configured(typed);
        KeyStore own = files.keystore();
        if (own != null) {
            Certificates.check(own, password);
        }
        if (!isServer && own != null && files.truststore() == null) {
            // Trust the node's own chain: all nodes share a CA, and the JVM trusts only public CAs.
            typed.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, DefaultSslEngineFactory.PEM_TYPE);
            typed.put(
                    SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG,
                    new Password(Certificates.asPem(own)));
            files = configured(typed);
        }
        var stores = new Stores(own, password, files.truststore());
        return new Opened(
                isServer && own != null
                        ? TlsContexts.ofServer(typed, stores, own)
                        : TlsContexts.ofClient(typed, stores),
                stores);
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

    private List<Stamp> stamps() {
        return Stream.of(
                        SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG,
                        SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                .map(settings::get)
                .filter(Objects::nonNull)
                .map(location -> stamp(Path.of(location)))
                .toList();
    }

    private static Stamp stamp(Path file) {
        try {
            var found = Files.readAttributes(file, BasicFileAttributes.class);
            return new Stamp(found.lastModifiedTime(), found.size(), found.fileKey());
        } catch (IOException e) {
            return new Stamp(null, 0, null);
        }
    }

    /**
     * Joins the distinct messages of all causes, because one names the file and another the reason.
     */
    private static String reason(Throwable failure) {
        var messages = new LinkedHashSet<String>();
        for (Throwable each = failure; each != null; each = each.getCause()) {
            Throwable cause = each.getCause();
            String message = each.getMessage();
            boolean isRepeated = cause != null && cause.toString().equals(message);
            if (message != null && !isRepeated) {
                messages.add(
                        each instanceof IOException && cause == null
                                ? each.getClass().getSimpleName() + " " + message
                                : message);
            }
        }
        return messages.isEmpty() ? failure.toString() : String.join(": ", messages);
    }
}

package io.taffrail.service;

import io.taffrail.protocol.security.CertificateFiles;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;

/**
 * Loads the HTTP server's bundle, however it is configured, and reloads it as the Kafka listeners
 * do.
 */
final class HttpsCertificates implements AutoCloseable {

    private final CheckedBundles bundles;
    private final @Nullable String name;
    private final Supplier<SslBundle> source;
    private final CertificateFiles files;
    private final ScheduledExecutorService polls =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofVirtual().name("https-certificates").factory());

    HttpsCertificates(
            @Nullable Ssl server,
            SslProperties.Bundles defined,
            List<SslBundleRegistrar> registrars) {
        name = WebServerTls.bundle(server);
        bundles = new CheckedBundles(name, defined.getPem());
        if (defined.getPem().get(name) instanceof PemSslBundleProperties pem) {
            pem.setReloadOnUpdate(false);
            source = () -> PropertiesSslBundle.get(pem);
            files =
                    watch(
                            pem.getKeystore().getCertificate(),
                            pem.getKeystore().getPrivateKey(),
                            pem.getTruststore().getCertificate());
        } else if (defined.getJks().get(name) instanceof JksSslBundleProperties jks) {
            jks.setReloadOnUpdate(false);
            source = () -> PropertiesSslBundle.get(jks);
            files = watch(jks.getKeystore().getLocation(), jks.getTruststore().getLocation());
        } else {
            // A copy, because the server's own settings get the name of the bundle.
            var stores = new Ssl();
            if (server != null) {
                BeanUtils.copyProperties(server, stores);
            }
            source = () -> WebServerSslBundle.get(stores);
            files =
                    watch(
                            stores.getKeyStore(),
                            stores.getTrustStore(),
                            stores.getTrustCertificate());
        }
        registrars.forEach(each -> each.registerBundles(bundles));
        if (WebServerTls.STORE_BUNDLE.equals(name)) {
            bundles.registerBundle(WebServerTls.STORE_BUNDLE, source.get());
        }
    }

    private static CertificateFiles watch(@Nullable String... locations) {
        List<Path> paths = new ArrayList<>();
        for (String location : locations) {
            try {
                if (location != null && !location.isBlank()) {
                    paths.add(
                            ApplicationResourceLoader.get()
                                    .getResource(location)
                                    .getFile()
                                    .toPath());
                }
            } catch (IOException | InvalidPathException _) {
                // Content in a setting or in a jar cannot change.
            }
        }
        return new CertificateFiles("the HTTPS listener", paths);
    }

    CheckedBundles bundles() {
        return bundles;
    }

    void start() {
        if (name != null) {
            var _ =
                    polls.scheduleWithFixedDelay(
                            this::refresh,
                            CertificateFiles.POLL_INTERVAL_S,
                            CertificateFiles.POLL_INTERVAL_S,
                            TimeUnit.SECONDS);
        }
    }

    void refresh() {
        files.refresh(() -> bundles.reload(Objects.requireNonNull(name), source.get()));
    }

    @Override
    public void close() {
        polls.shutdownNow();
    }
}

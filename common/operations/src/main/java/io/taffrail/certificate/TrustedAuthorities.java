package io.taffrail.certificate;

import io.taffrail.text.TextException;
import io.taffrail.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The CAs of servers outside the cluster: the JVM's, and those in files. They are installed as the
 * JVM's default TLS context, because some libraries accept no other. The JVM's trust store is
 * unchanged, so these CAs never authenticate a client or a node.
 */
public final class TrustedAuthorities {

    public static final String SETTING = "taffrail.security.trusted-ca-file";

    /** The setting as an environment variable, which the commands also read. */
    public static final String VARIABLE = "TAFFRAIL_SECURITY_TRUSTEDCAFILE";

    private static volatile List<Certificate> installed = List.of();

    private TrustedAuthorities() {}

    /**
     * Adds the file's CAs for all clients that are created afterwards.
     *
     * @throws TextException if the file is unreadable or has no certificate
     */
    public static void install(Path file) {
        installed = read("%s (%s)".formatted(SETTING, VARIABLE), file);
        SSLContext context = trusting(installed);
        SSLContext.setDefault(context);
        HttpsURLConnection.setDefaultSSLSocketFactory(context.getSocketFactory());
    }

    /** For one client, which also trusts these CAs. */
    public static SSLContext context(List<Certificate> own) {
        return own.isEmpty()
                ? context()
                : trusting(Stream.concat(installed.stream(), own.stream()).toList());
    }

    private static SSLContext trusting(List<Certificate> added) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keysOfTheJvm(), with(added), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("every JVM has a TLS context", e);
        }
    }

    /** For a library that ignores the default context unless it is passed. */
    public static SSLContext context() {
        try {
            return SSLContext.getDefault();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM's TLS context cannot be created", e);
        }
    }

    /** The client certificate that the replaced default context would have used. */
    private static KeyManager @Nullable [] keysOfTheJvm() {
        String file = System.getProperty("javax.net.ssl.keyStore", "");
        if (file.isEmpty()) {
            return null;
        }
        char[] password = System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray();
        // NONE selects a store without a file, such as PKCS #11.
        try (InputStream in = file.equals("NONE") ? null : Files.newInputStream(Path.of(file))) {
            KeyStore store =
                    KeyStore.getInstance(
                            System.getProperty(
                                    "javax.net.ssl.keyStoreType", KeyStore.getDefaultType()));
            store.load(in, password);
            var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, password);
            return factory.getKeyManagers();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new TextException(
                    "javax.net.ssl.keyStore is %s, which cannot be used: %s"
                            .formatted(file, FailureCauses.reason(e)));
        }
    }

    /**
     * @param source the setting or option that names the file
     * @throws TextException if the file is unreadable or has no certificate
     */
    public static List<Certificate> read(String source, Path file) {
        byte[] text =
                TextFile.read(file, "Check %s.".formatted(source)).getBytes(StandardCharsets.UTF_8);
        try {
            var all =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(text));
            if (all.isEmpty()) {
                throw new CertificateException("there is no certificate in PEM format");
            }
            return List.copyOf(all);
        } catch (CertificateException e) {
            throw new TextException(
                    "%s is %s, which cannot be used: %s"
                            .formatted(source, file, FailureCauses.reason(e)));
        }
    }

    private static TrustManager[] with(List<Certificate> added)
            throws GeneralSecurityException, IOException {
        List<Certificate> all = new ArrayList<>(added);
        all.addAll(List.of(((X509TrustManager) trust(null)[0]).getAcceptedIssuers()));
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (Certificate authority : all) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        return trust(store);
    }

    /**
     * @param store null for the JVM's default trust store
     */
    private static TrustManager[] trust(@Nullable KeyStore store) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }
}

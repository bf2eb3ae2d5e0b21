package io.taffrail.gateway.app;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate for localhost, created with openssl. */
public record TestCertificate(Path certificate, Path key) {

    private static final char[] PASSWORD = "changeit".toCharArray();

    /**
     * @param subject such as {@code /CN=alice}
     */
    public static TestCertificate make(Path directory, String name, String subject)
            throws Exception {
        var made =
                new TestCertificate(
                        directory.resolve(name + ".crt"), directory.resolve(name + ".key"));
        Path pkcs12 = made.pkcs12();
        String command =
                """
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj '%s' \
                  -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout '%s' -out '%s' &&
                openssl pkcs12 -export -in '%s' -inkey '%s' -passout pass:changeit -out '%s'
                """
                        .formatted(
                                subject,
                                made.key(),
                                made.certificate(),
                                made.certificate(),
                                made.key(),
                                pkcs12);
        int code =
                new ProcessBuilder("sh", "-c", command)
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("openssl.log").toFile())
                        .start()
                        .waitFor();
        if (code != 0) {
            throw new IllegalStateException(Files.readString(directory.resolve("openssl.log")));
        }
        return made;
    }

    private Path pkcs12() {
        return Path.of(certificate + ".p12");
    }

    /** The settings of a server that presents this certificate. */
    public Map<String, Object> ofServer() {
        return Map.of(
                "server.ssl.certificate",
                "file:" + certificate,
                "server.ssl.certificate-private-key",
                "file:" + key);
    }

    /** The context of a client that trusts this certificate, and presents another. */
    public SSLContext client(TestCertificate own) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(certificate)) {
            Certificate known = CertificateFactory.getInstance("X.509").generateCertificate(in);
            trusted.setCertificateEntry("server", known);
        }
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        KeyStore keys = KeyStore.getInstance(own.pkcs12().toFile(), PASSWORD);
        var shown = KeyManagerFactory.getInstance("PKIX");
        shown.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(shown.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}

package io.taffrail.systemtest.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;

/** A self-signed certificate for 127.0.0.1, and the settings that make clients trust it. */
record ServerCertificate(Path certificate, Path key, Path trustStore) {

    private static final String PASSWORD = "changeit";

    static ServerCertificate create(Path directory) throws IOException, GeneralSecurityException {
        var created =
                new ServerCertificate(
                        directory.resolve("server.crt"),
                        directory.resolve("server.key"),
                        directory.resolve("trusted.p12"));
        Program openssl =
                Program.shell(
                        """
                        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=localhost \
                          -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout '%s' -out '%s'
                        """
                                .formatted(created.key, created.certificate));
        assertThat(openssl.exitCode()).as(openssl.output()).isZero();
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (var in = Files.newInputStream(created.certificate);
                var out = Files.newOutputStream(created.trustStore)) {
            trusted.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
            trusted.store(out, PASSWORD.toCharArray());
        }
        return created;
    }

    /** For curl, Python and Node.js. */
    Map<String, String> clientEnvironment() {
        String file = certificate.toString();
        return Map.of(
                "CURL_CA_BUNDLE", file,
                "REQUESTS_CA_BUNDLE", file,
                "SSL_CERT_FILE", file,
                "NODE_EXTRA_CA_CERTS", file);
    }

    List<String> javaOptions() {
        return List.of(
                "-Djavax.net.ssl.trustStore=" + trustStore,
                "-Djavax.net.ssl.trustStorePassword=" + PASSWORD);
    }
}

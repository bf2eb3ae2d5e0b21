package io.taffrail.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.protocol.security.Certificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.web.server.Ssl;

@Tag("system")
class CheckedBundlesTest {

    private static final String PASSWORD = "password";

    private static KeyStore store;

    private final CheckedBundles bundles = new CheckedBundles("web", Map.of());

    @BeforeAll
    static void createStore(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("keys.p12");
        for (String[] entry :
                new String[][] {{"old", "-10d"}, {"current", "-1d"}, {"next", "-1d"}}) {
            String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
            String options =
                    "-genkeypair -keyalg EC -validity 3 -alias %1$s -dname CN=%1$s -startdate %2$s -storepass %3$s"
                            .formatted(entry[0], entry[1], PASSWORD);
            assertThat(
                            new ProcessBuilder(
                                            "sh",
                                            "-c",
                                            "\"$0\" -keystore \"$1\" " + options,
                                            keytool,
                                            file.toString())
                                    .start()
                                    .waitFor())
                    .isZero();
        }
        store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    @Test
    void onlyTheSelectedEntryOfAStoreMustBeValid() {
        assertThatThrownBy(() -> bundles.registerBundle("web", bundle(store, "old")))
                .hasMessageContaining("CN=old is valid only from");

        bundles.registerBundle("web", bundle(store, "current"));

        assertThat(presented())
                .extracting(each -> each.getSubjectX500Principal().getName())
                .containsExactly("CN=current");
    }

    @Test
    void aJksStoreMayRepeatACertificateInItsChain() throws Exception {
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        Certificate own = store.getCertificate("current");
        keys.setKeyEntry(
                "key",
                store.getKey("current", PASSWORD.toCharArray()),
                PASSWORD.toCharArray(),
                new Certificate[] {own, own});
        keys.setCertificateEntry("trusted", store.getCertificate("next"));

        bundles.registerBundle("web", bundle(keys, "key"));

        assertThat(presented()).containsOnly((X509Certificate) own);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoreThatChangesThroughAnotherPathIsReloadedIfItCanWork(
            boolean isBundle, @TempDir Path directory) throws Exception {
        Path outside = directory.resolve("outside.p12");
        write(outside, "current");
        String mounted = Files.createLink(directory.resolve("mounted.p12"), outside).toString();
        var server = new Ssl();
        var jks = new JksSslBundleProperties();
        jks.getKeystore().setLocation("file:" + mounted);
        jks.getKeystore().setPassword(PASSWORD);
        var defined = new SslProperties.Bundles();
        defined.getJks().put("web", jks);
        if (isBundle) {
            server.setBundle("web");
        } else {
            server.setKeyStore(mounted);
            server.setKeyStorePassword(PASSWORD);
        }

        try (var https =
                new HttpsCertificates(
                        server,
                        defined,
                        List.of(registry ->
                                registry.registerBundle("web", PropertiesSslBundle.get(jks))))) {
            for (String[] step : new String[][] {{"old", "current"}, {"next", "next"}}) {
                write(outside, step[0]);
                https.refresh();
                assertThat(
                                Certificates.all(
                                                CheckedBundles.presented(
                                                        https.bundles()
                                                                .getBundle(
                                                                        WebServerTls.bundle(
                                                                                server))))
                                        .getFirst())
                        .isEqualTo(store.getCertificate(step[1]));
            }
        }
    }

    private static void write(Path file, String alias) throws Exception {
        KeyStore one = KeyStore.getInstance("PKCS12");
        one.load(null, null);
        var protection = new KeyStore.PasswordProtection(PASSWORD.toCharArray());
        one.setEntry("key", store.getEntry(alias, protection), protection);
        try (var out = Files.newOutputStream(file)) {
            one.store(out, PASSWORD.toCharArray());
        }
    }

    private List<X509Certificate> presented() {
        return Certificates.all(CheckedBundles.presented(bundles.getBundle("web")));
    }

    private static SslBundle bundle(KeyStore keys, String alias) {
        return SslBundle.of(SslStoreBundle.of(keys, PASSWORD, null), SslBundleKey.of(null, alias));
    }
}

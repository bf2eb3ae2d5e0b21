package io.taffrail.service;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;

class WebServerTlsTest {

    @Test
    void storesThatAPemCertificateOverridesAreReported() {
        var ssl = new Ssl();
        ssl.setKeyStore("node.p12");
        ssl.setTrustStore("clients.p12");
        ssl.setEnabledProtocols(new String[] {"TLSv1.3"});
        assertThat(ignored(ssl)).isEmpty();

        ssl.setBundle(null);
        ssl.setCertificate("file:node.pem");

        assertThat(ignored(ssl)).containsExactly("server.ssl.key-store", "server.ssl.trust-store");
    }

    @Test
    void optionsThatABundleOverridesAreReported() {
        Ssl ssl = Ssl.forBundle("own");
        ssl.setEnabledProtocols(new String[] {"TLSv1.3"});
        ssl.setCiphers(new String[] {"TLS_AES_256_GCM_SHA384"});

        assertThat(ignored(ssl))
                .containsExactly("server.ssl.enabled-protocols", "server.ssl.ciphers");
    }

    /** The settings that the log reports as having no effect. */
    private static List<String> ignored(Ssl ssl) {
        var lines = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(WebServerTls.class);
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.WARN);
        var factory = new TomcatServletWebServerFactory();
        factory.setSsl(ssl);

        new WebServerTls(new ServerProperties(), new DefaultSslBundleRegistry()).customize(factory);

        logger.detachAppender(lines);
        return lines.list.stream()
                .map(line -> line.getFormattedMessage().split(" has no effect")[0])
                .toList();
    }
}

package io.taffrail.service;

import io.taffrail.certificate.TrustedAuthorities;
import io.taffrail.protocol.security.ServedCertificates;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.ssl.SslBundleRegistrar;
import org.springframework.boot.autoconfigure.ssl.SslProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.Environment;

/**
 * The certificates and trusted proxies of a process's HTTP port, and the CAs of its HTTP clients.
 */
@Configuration(proxyBeanMethods = false)
@PropertySource("classpath:io/taffrail/service/http-tls.properties")
@EnableConfigurationProperties(SecurityProperties.class)
public class HttpTlsConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(HttpTlsConfiguration.class);

    @Bean
    WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> trustedProxies(
            SecurityProperties security, ServerProperties server) {
        if (server.getForwardHeadersStrategy() != ServerProperties.ForwardHeadersStrategy.NONE) {
            LOG.warn(
                    "server.forward-headers-strategy={} can let clients choose the address that ACLs see: use taffrail.security.trusted-proxies instead",
                    server.getForwardHeadersStrategy());
        }
        return factory -> {
            if (!security.trustedProxies().isEmpty()) {
                factory.addEngineValves(new TrustedProxies(security.trustedProxies()));
            }
        };
    }

    @Bean
    WebServerTls webServerTls(
            ServerProperties server, SslBundles bundles, ServedCertificates served) {
        var tls = new WebServerTls(server, bundles);
        tls.register(served);
        return tls;
    }

    @Bean(initMethod = "start")
    HttpsCertificates httpsCertificates(
            ServerProperties server,
            SslProperties ssl,
            ObjectProvider<SslBundleRegistrar> registrars) {
        return new HttpsCertificates(
                server.getSsl(), ssl.getBundle(), registrars.orderedStream().toList());
    }

    @Bean
    DefaultSslBundleRegistry sslBundleRegistry(HttpsCertificates certificates) {
        return certificates.bundles();
    }

    /** Runs before any other bean is created, because clients keep the context that they find. */
    @Bean
    static BeanFactoryPostProcessor trustedAuthorities(Environment environment) {
        return _ ->
                Binder.get(environment)
                        .bind(TrustedAuthorities.SETTING, String.class)
                        .ifBound(file -> {
                            if (!file.isBlank()) {
                                TrustedAuthorities.install(Path.of(file));
                            }
                        });
    }
}
